"""The listener that the servers of these tests share."""

import http.server
import ssl
import sys


def serve(handler):
    """Serves port 18443 for ever. The program's arguments are a certificate and a key."""
    server = http.server.ThreadingHTTPServer(("", 18443), handler)
    tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    tls.load_cert_chain(*sys.argv[1:])
    server.socket = tls.wrap_socket(server.socket, server_side=True)
    server.serve_forever()
