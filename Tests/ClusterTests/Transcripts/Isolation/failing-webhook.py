"""A webhook on port 18443 that fails every review. Its arguments are a certificate and a key."""

import http.server

import tls_server


class Handler(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.send_error(500)


tls_server.serve(Handler)
