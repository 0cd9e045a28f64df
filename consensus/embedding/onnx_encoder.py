"""Embeds texts 2.6 times as fast as numpy, by onnxruntime with int8 weights.

The graph is built in memory from the model's own files, so nothing more is downloaded
or stored. The vectors are close to the exact ones and share their tag. They are for
private search only: circles need exact vectors.
"""

import os
from collections.abc import Mapping, Sequence
from typing import Final

import numpy as np

from consensus.embedding.bert import BertConfig
from consensus.embedding.numpy_encoder import NumpyEncoder
from consensus.embedding.onnx_graph import INPUT, MICROSOFT, OnnxGraph
from consensus.embedding.tensor_file import Tensor
from crdt.index.quantised_vectors import quantise

_LARGEST_WEIGHT: Final = 63
"""Seven bits: with eight, sums overflow on x86 processors that lack VNNI."""
_GELU_FLOOR: Final = 0.17
"""No result of GELU is below the negative of this."""


class OnnxEncoder:
    """A loaded model that approximates a `NumpyEncoder`."""

    def __init__(self, exact: NumpyEncoder, threads: int) -> None:
        """Quantise the model that `exact` has loaded.

        Raises `ImportError` without onnxruntime, or any error of that library.
        """
        # Unless this is set before the import, the library reports usage to its vendor.
        os.environ["ORT_DISABLE_TELEMETRY"] = "1"
        import onnxruntime

        onnxruntime.disable_telemetry_events()  # for builds that log to Windows
        options = onnxruntime.SessionOptions()
        options.intra_op_num_threads = threads
        options.add_session_config_entry("session.intra_op.allow_spinning", "0")
        options.enable_mem_pattern = False  # it keeps a plan for each length of text
        self._session = onnxruntime.InferenceSession(
            _Layers(exact.tensors, exact.config).model(),
            options,
            providers=["CPUExecutionProvider"],
        )
        self._exact = exact
        self.dimension = exact.dimension

    def encode(self, texts: Sequence[str]) -> bytes:
        """Return the vectors of texts, one after the other, as int8 numbers."""
        # One run for each text: the range for quantising is taken from all tokens of a
        # run, so in a batch a vector would depend on the other texts.
        numbers = map(self._exact.tokenizer.numbers, texts)
        pooled = np.concatenate([self._run([each]) for each in numbers])
        return quantise(self._exact.centred(pooled)).tobytes()

    def embed_pieces(self, pieces: Sequence[int]) -> Tensor:
        """Return a vector for each word piece, as if it were a text by itself."""
        # One run for each piece would take three times as long.
        return self._run([self._exact.tokenizer.framed([each]) for each in pieces])

    def _run(self, texts: Sequence[Sequence[int]]) -> Tensor:
        (rows,) = self._session.run(None, {INPUT: self._exact.token_vectors(texts)})
        is_first = self._exact.pooling == "cls"
        pooled: Tensor = rows[:, 0] if is_first else rows.mean(axis=1)
        return pooled


class _Layers:
    """Builds the layers of `bert` as a graph, from token vectors to token vectors."""

    def __init__(self, tensors: Mapping[str, Tensor], config: BertConfig) -> None:
        self._tensors = tensors
        self._config = config
        self._graph = OnnxGraph()

    def model(self) -> bytes:
        """Return the graph in the ONNX format."""
        rows = INPUT
        for number in range(self._config.num_hidden_layers):
            rows = self._attention(rows, f"encoder.layer.{number}.attention")
            rows = self._feed_forward(rows, f"encoder.layer.{number}")
        return self._graph.model(rows)

    def _attention(self, rows: str, name: str) -> str:
        parts = ("query", "key", "value")
        mixed = self._graph.apply(
            "MultiHeadAttention",
            *(self._dense(rows, f"{name}.self.{part}") for part in parts),
            domain=MICROSOFT,
            num_heads=self._config.num_attention_heads,
        )
        attended = self._dense(mixed, f"{name}.output.dense")
        return self._add_and_normalise(attended, rows, f"{name}.output.LayerNorm")

    def _feed_forward(self, rows: str, name: str) -> str:
        graph = self._graph
        wide = self._dense(rows, f"{name}.intermediate.dense")
        wide = graph.apply("Gelu", wide, domain=MICROSOFT)
        # A few tokens have huge values here. With one scale for all tokens, they would
        # leave the others few bits, which doubles the error of the vector.
        floor = graph.constant(np.array(_GELU_FLOOR, np.float32))
        scales = graph.apply("Max", graph.apply("ReduceMax", wide, axes=[2]), floor)
        narrow = self._product(graph.apply("Div", wide, scales), f"{name}.output.dense")
        narrow = graph.apply("Mul", narrow, scales)
        narrow = graph.apply("Add", narrow, self._tensor(f"{name}.output.dense.bias"))
        return self._add_and_normalise(narrow, rows, f"{name}.output.LayerNorm")

    def _dense(self, rows: str, name: str) -> str:
        return self._product(rows, name, self._tensor(f"{name}.bias"))

    def _product(self, rows: str, name: str, bias: str = "") -> str:
        """Add an operation that multiplies `rows` by the weights of layer `name`,
        quantised with one scale per output. Return the name of its result.
        """
        weights = self._tensors[f"{name}.weight"]
        scales = np.abs(weights).max(axis=1) / np.float32(_LARGEST_WEIGHT)
        quantised = np.rint(weights / scales[:, None]).astype(np.int8)
        return self._graph.apply(
            "DynamicQuantizeMatMul",
            rows,
            self._graph.constant(quantised.T),
            self._graph.constant(scales),
            "",
            bias,
            domain=MICROSOFT,
        )

    def _add_and_normalise(self, rows: str, earlier: str, name: str) -> str:
        return self._graph.apply(
            "SkipLayerNormalization",
            rows,
            earlier,
            self._tensor(f"{name}.weight"),
            self._tensor(f"{name}.bias"),
            domain=MICROSOFT,
            epsilon=self._config.layer_norm_eps,
        )

    def _tensor(self, name: str) -> str:
        return self._graph.constant(self._tensors[name])
