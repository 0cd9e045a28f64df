"""The models that this program knows by name, and where they are published.

A model is fixed by the revision of its repository and the digests of its files. So all
devices that use a name have the same model.
"""

from collections.abc import Mapping
from typing import Final

import msgspec

from consensus.model_tag import model_tag

WEIGHTS: Final = "model.safetensors"
TOKENIZER: Final = "tokenizer.json"
_POOLING: Final = "1_Pooling/config.json"


class PublishedFile(msgspec.Struct, frozen=True):
    """The size of a file in bytes, and its SHA-256 in hexadecimal."""

    size: int
    digest: str


class PublishedModel(msgspec.Struct, frozen=True):
    """A model on the Hugging Face hub."""

    name: str
    languages: str
    """The model's languages, as text for users."""
    repository: str
    revision: str
    files: Mapping[str, PublishedFile]
    near_enough: float = 0.35
    """The minimum similarity at which a text is relevant to a query."""

    @property
    def tag(self) -> bytes:
        """The hash of the weights and tokenizer, which identifies the model."""
        return model_tag(
            bytes.fromhex(self.files[WEIGHTS].digest),
            bytes.fromhex(self.files[TOKENIZER].digest),
        )

    @property
    def size(self) -> int:
        """The size of all files in bytes."""
        return sum(file.size for file in self.files.values())


ENGLISH: Final = PublishedModel(
    "english",
    "English",
    "sentence-transformers/all-MiniLM-L6-v2",
    "1110a243fdf4706b3f48f1d95db1a4f5529b4d41",
    {
        "config.json": PublishedFile(
            612, "953f9c0d463486b10a6871cc2fd59f223b2c70184f49815e7efbcab5d8908b41"
        ),
        "modules.json": PublishedFile(
            349, "84e40c8e006c9b1d6c122e02cba9b02458120b5fb0c87b746c41e0207cf642cf"
        ),
        "sentence_bert_config.json": PublishedFile(
            53, "fc1993fde0a95c24ec6c022539d41cf6e2f7c9721e5415d6fb6897472a9cd4b7"
        ),
        _POOLING: PublishedFile(
            190, "4be450dde3b0273bb9787637cfbd28fe04a7ba6ab9d36ac48e92b11e350ffc23"
        ),
        TOKENIZER: PublishedFile(
            466_247, "be50c3628f2bf5bb5e3a7f17b1f74611b2561a3a27eeab05e5aa30f411572037"
        ),
        WEIGHTS: PublishedFile(
            90_868_376,
            "53aa51172d142c89d9012cce15ae4d6cc0ca6895895114379cacb4fab128d9db",
        ),
    },
)
MULTILINGUAL: Final = PublishedModel(
    "multilingual",
    "50 languages",
    "sentence-transformers/paraphrase-multilingual-MiniLM-L12-v2",
    "e8f8c211226b894fcb81acc59f3b34ba3efd5f42",
    {
        "config.json": PublishedFile(
            645, "6300193cb75e01cf80c96decef7187dfb33094d97cc1490b7ead6ff134476e4e"
        ),
        "modules.json": PublishedFile(
            229, "8f4b264b80206c830bebbdcae377e137925650a433b689343a63bdc9b3145460"
        ),
        "sentence_bert_config.json": PublishedFile(
            53, "70f4448f31320443fe3557cacea5abf2dcc4915dda8c80646bec9f3bb0aa5a1f"
        ),
        _POOLING: PublishedFile(
            190, "4be450dde3b0273bb9787637cfbd28fe04a7ba6ab9d36ac48e92b11e350ffc23"
        ),
        TOKENIZER: PublishedFile(
            9_081_518,
            "2c3387be76557bd40970cec13153b3bbf80407865484b209e655e5e4729076b8",
        ),
        WEIGHTS: PublishedFile(
            470_641_600,
            "eaa086f0ffee582aeb45b36e34cdd1fe2d6de2bef61f8a559a1bbc9bd955917b",
        ),
    },
    near_enough=0.40,
)
PUBLISHED: Final = {model.name: model for model in (ENGLISH, MULTILINGUAL)}


def is_published(tag: bytes) -> bool:
    """Whether a model hash is that of a built-in model, whose quality was measured."""
    return any(each.tag == tag for each in PUBLISHED.values())


def near_enough(tag: bytes) -> float:
    """Return a model's minimum similarity for search hits; an unknown tag gets the
    English model's.
    """
    found = (each.near_enough for each in PUBLISHED.values() if each.tag == tag)
    return next(found, ENGLISH.near_enough)
