"""One end of a TLS 1.3 connection, without I/O.

The server's certificate is ephemeral and proves nothing; the ends authenticate by
signatures inside the connection.
"""

from contextlib import suppress
from datetime import UTC, datetime
from functools import cache
from typing import Final

from cryptography import x509
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from OpenSSL import SSL

from crdt.errors import ForgedError

_RECORD_BYTES: Final = 16 * 1024
_EXPORTER_LABEL: Final = b"EXPORTER-fractality/1-relay"
_EXPORTER_BYTES: Final = 32
_BEGIN: Final = datetime(2000, 1, 1, tzinfo=UTC)
_END: Final = datetime(2100, 1, 1, tzinfo=UTC)


class TlsEnd:
    """The state of one end: it encrypts, decrypts, and does the handshake."""

    def __init__(self, *, is_server: bool) -> None:
        self._connection = SSL.Connection(_context(is_server=is_server), None)
        if is_server:
            self._connection.set_accept_state()
        else:
            self._connection.set_connect_state()
        self.is_ready = False
        """Whether the handshake is over."""
        self.is_closed = False
        """Whether the other end has said that it closes."""

    def receive(self, arrived: bytes) -> bytes:
        """Go on with the handshake, or return the decrypted bytes.

        Call it with nothing to begin. `take` may have something to send then. Raises
        `ForgedError` if the bytes are not what the other end has sent.
        """
        try:
            if arrived:
                self._connection.bio_write(arrived)
            if not self.is_ready:
                self._shake_hands()
            return self._decrypt() if self.is_ready else b""
        except SSL.Error:
            detail = "An encrypted connection was disturbed; it was closed."
            raise ForgedError(detail) from None

    def take(self) -> bytes:
        """Return all bytes that wait to be sent."""
        parts = []
        while True:
            try:
                parts.append(self._connection.bio_read(4 * _RECORD_BYTES))
            except SSL.WantReadError:
                return b"".join(parts)

    def encrypt(self, plain: bytes) -> bytes:
        """Return the bytes to send, so that the other end receives `plain`.

        Raises `ConnectionError` if the connection was disturbed.
        """
        rest = memoryview(plain)
        try:
            while rest:
                rest = rest[self._connection.send(rest[:_RECORD_BYTES]) :]
        except SSL.Error:
            raise ConnectionError from None
        return self.take()

    def close(self) -> bytes:
        """Return the bytes that say that this end closes."""
        with suppress(SSL.Error):
            self._connection.shutdown()
        return self.take()

    def exporter(self) -> bytes:
        """Return 32 bytes that only the two ends can derive (RFC 9266)."""
        return self._connection.export_keying_material(_EXPORTER_LABEL, _EXPORTER_BYTES)

    def _shake_hands(self) -> None:
        try:
            self._connection.do_handshake()
        except SSL.WantReadError:
            return
        self.is_ready = True

    def _decrypt(self) -> bytes:
        parts = []
        while True:
            try:
                parts.append(self._connection.recv(_RECORD_BYTES))
            except SSL.WantReadError:
                break
            except SSL.ZeroReturnError:
                self.is_closed = True
                break
        return b"".join(parts)


@cache
def _context(*, is_server: bool) -> SSL.Context:
    """Return a TLS context; a server's has an ephemeral certificate."""
    context = SSL.Context(SSL.TLS_METHOD)
    context.set_min_proto_version(SSL.TLS1_3_VERSION)
    context.set_options(SSL.OP_NO_TICKET)
    context.set_session_cache_mode(SSL.SESS_CACHE_OFF)
    if is_server:
        key = Ed25519PrivateKey.generate()
        context.use_certificate(_certificate(key))
        context.use_privatekey(key)
    return context


def _certificate(key: Ed25519PrivateKey) -> x509.Certificate:
    """Return a certificate without a name; TLS wants one, and nobody looks at it."""
    nobody = x509.Name([])
    builder = x509.CertificateBuilder(
        issuer_name=nobody,
        subject_name=nobody,
        public_key=key.public_key(),
        serial_number=x509.random_serial_number(),
        not_valid_before=_BEGIN.replace(tzinfo=None),
        not_valid_after=_END.replace(tzinfo=None),
    )
    return builder.sign(key, None)
