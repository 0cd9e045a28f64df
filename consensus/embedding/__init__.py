"""Computes text embeddings in a worker process, the only one that loads a model.

`embedder` starts the `worker` on demand and sends it texts. The worker runs the model
with numpy, onnxruntime or sentence-transformers (the `_encoder` modules). The other
modules find, download and read models. What to embed, and when, is decided in
`daemon.embeddings`.

Read first: `embedder`, then `worker`.
"""
