"""The models that this program knows by name, and where they are published.

A model is fixed by the revision of its repository and the digests of its files. So all
devices that use a name have the same model.
"""

import base64
from collections.abc import Mapping
from typing import Final

import msgspec

from consensus.model_tag import NORMALISATION, POOLING, Pooling, model_tag

WEIGHTS: Final = "model.safetensors"
TOKENIZER: Final = "tokenizer.json"
CENTRE_UNIT: Final = 1 / 512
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
    map_root: int = 0
    """The id of the root of the model's tree on a collective map."""
    near_enough: float = 0.35
    """The minimum similarity at which a text is relevant to a query."""
    digest_weight: float = 1 / 3
    """The share of a note digest's cosine that is added to its best passage's."""
    pooling: Pooling = POOLING
    centre: bytes = b""
    """Subtracted from each unit vector, so that unrelated texts score about 0, as with
    the other models. Its numbers are int8, in units of `CENTRE_UNIT`.
    """

    @property
    def tag(self) -> bytes:
        """The hash of the weights and tokenizer, which identifies the model."""
        return model_tag(
            bytes.fromhex(self.files[WEIGHTS].digest),
            bytes.fromhex(self.files[TOKENIZER].digest),
            self.pooling,
            NORMALISATION + self.centre.hex(),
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
    map_root=1,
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
    map_root=2,
    near_enough=0.40,
)
GRANITE: Final = PublishedModel(
    "granite",
    "many languages",
    "ibm-granite/granite-embedding-107m-multilingual",
    "d6cffd338414d6a1c1f5decfad5fec62eebc90d5",
    {
        "config.json": PublishedFile(
            697, "aa3b6a5d1d6efeacdb844fb8ba773556463af2195003ad5e70a6f014d11be9cf"
        ),
        "modules.json": PublishedFile(
            350, "21ddb3037a55ebf4549eb5c1dc44c3f28f10b56ec7f1335c92fd90e5b30d88ac"
        ),
        "sentence_bert_config.json": PublishedFile(
            54, "ed20daeb5b882c3e1f116ce7b3d53e6643d11063aa9baaa31f5ae91770cfad8f"
        ),
        _POOLING: PublishedFile(
            191, "7fae3727656cff4a760964a58f1e4b31695c97c75d2e26346df32a87d494bbca"
        ),
        TOKENIZER: PublishedFile(
            9_081_382,
            "7fc9e475f2ac473f070052d92b0c46ec2b91d9cd672935feb6fd837a65d33f78",
        ),
        WEIGHTS: PublishedFile(
            214_000_232,
            "ae6f20cc5dc433041118c900b652d87532e1335dade78c37765f0b94d1161283",
        ),
    },
    map_root=3,
    near_enough=0.40,
    digest_weight=2 / 3,
    pooling="cls",
    # 0.85 times the mean vector of 255 usual word pieces.
    centre=base64.b64decode(
        "BxQGDBIDDAkT+fYPCREME/sBHAoCEBIXxBcTBhcICwoI2/0NDw8GDAoIBh4D7gUT"
        "AvcMEQwLAQoJCAwSAgv+DxrwDQgMDREKCRMJOgEHAhUMDgcQCivwAxsFAf0MB/8F"
        "pQwOCAsMEggOBxYLAxQr9QUCChQLDgkECg0OBgMC/Qz+7Q4MHhMM8w8MlgwG+hEO"
        "1AkADQn5EAgVBxcNFgoLDQAC/gkNBRIhEQX9BRMLCg4CBwYC6gwFCwEIEtkMFBEO"
        "Cwn2BA9IAwoHDvMCBhAYBgkL/gIMFQT5EAkQCAkICQsODSEBC/cFBwYNDtsSDQkJ"
        "BQkIBgryDwYNChEJCQoMGwYMBQ8XAQcXDAwt+QkHCwUOCQMCOgsJGyPiCQ0J/QEG"
        "EuUM/QQGDhEGFAwNEPsJCG0C8goOGPcTAhMaB9gPDRAFFwUMEQr/6wsKBvoACu8O"
        "6goLCggKFBD9DdkHAxoFDA6zCBIN7g8LywgM5gMLFPILDRTTEhb9DgENCQ8QDu8P"
    ),
)
PUBLISHED: Final = {model.name: model for model in (ENGLISH, MULTILINGUAL, GRANITE)}


def is_published(tag: bytes) -> bool:
    """Whether a model hash is that of a built-in model, whose quality was measured."""
    return any(each.tag == tag for each in PUBLISHED.values())


def model_with(tag: bytes | None) -> PublishedModel:
    """Return the model with a tag. An unknown one gets the English model's numbers."""
    return next((each for each in PUBLISHED.values() if each.tag == tag), ENGLISH)


def near_enough(tag: bytes) -> float:
    """Return a model's minimum similarity for search hits."""
    return model_with(tag).near_enough


def tag_of_files(weights: bytes, tokenizer: bytes) -> bytes:
    """Return the tag of the model whose files have these digests."""
    for each in PUBLISHED.values():
        digests = each.files[WEIGHTS].digest, each.files[TOKENIZER].digest
        if digests == (weights.hex(), tokenizer.hex()):
            return each.tag
    return model_tag(weights, tokenizer)
