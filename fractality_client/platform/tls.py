"""Makes the TLS context with which the daemon verifies servers on the internet.

Python's own list of root certificates may be empty, as with python.org's for macOS. The
system's also has those of a company.
"""

import os
import ssl
import sys
from typing import Final

_LINUX_ROOTS: Final = "/etc/ssl/certs/ca-certificates.crt"


def client_context() -> ssl.SSLContext:
    """Return a context that trusts the system's roots, or `SSL_CERT_FILE`. Blocks."""
    paths = ssl.get_default_verify_paths()
    variables = paths.openssl_cafile_env, paths.openssl_capath_env
    is_named = any(os.path.exists(os.environ.get(each, "")) for each in variables)
    # On Linux, truststore would read that same file at each handshake, in the loop.
    if is_named or (sys.platform == "linux" and paths.cafile):
        default = ssl.create_default_context()
        # A Python from conda has a list of its own.
        is_other = os.path.realpath(paths.cafile or "") != _LINUX_ROOTS
        if not is_named and is_other and os.path.isfile(_LINUX_ROOTS):
            default.load_verify_locations(_LINUX_ROOTS)
        # Browsers accept the roots of many companies that the strict check refuses.
        default.verify_flags &= ~ssl.VERIFY_X509_STRICT
        return default
    import truststore

    context = truststore.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.set_default_verify_paths()
    return context
