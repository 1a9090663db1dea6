"""The web servers that a cluster is configured to call: peers.py ISSUER KEYS_URL MODULUS TOKEN."""
import base64
import hashlib
import http.server
import json
import socketserver
import ssl
import sys
import threading
from urllib.parse import parse_qsl, urlencode

ISSUER, KEYS_URL, MODULUS, TOKEN = sys.argv[1:]


class Handler(http.server.BaseHTTPRequestHandler):
    def respond(self, status, headers, body=b""):
        self.send_response(status)
        for name, value in {**headers, "Content-Length": len(body)}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(body)

    def answer(self, value):
        self.respond(200, {"Content-Type": "application/json"}, json.dumps(value).encode())


class Peers(Handler):
    """An OIDC provider, a webhook that authorizes only ada, and one that admits nothing.

    The code of a sign-in is its PKCE challenge, and so only the holder of the verifier gets the token for it.
    """

    def do_GET(self):
        path, _, query = self.path.partition("?")
        if path == "/.well-known/openid-configuration":
            self.answer({
                "issuer": ISSUER, "jwks_uri": KEYS_URL,
                "authorization_endpoint": f"{ISSUER}/authorize", "token_endpoint": f"{ISSUER}/token",
            })
        elif path == "/keys":
            self.answer({"keys": [{"kty": "RSA", "kid": "1", "e": "AQAB", "n": MODULUS}]})
        elif path == "/authorize":
            form = dict(parse_qsl(query))
            result = urlencode({"code": form["code_challenge"], "state": form["state"]})
            self.respond(302, {"Location": f"{form['redirect_uri']}?{result}"})

    def do_POST(self):
        path = self.path.partition("?")[0]
        body = self.rfile.read(int(self.headers["Content-Length"])).decode()
        if path == "/token":
            form = dict(parse_qsl(body))
            challenge = base64.urlsafe_b64encode(hashlib.sha256(form["code_verifier"].encode()).digest()).decode()
            is_right = challenge.rstrip("=") == form["code"] and form["client_id"] == "martlet"
            self.answer({"id_token": TOKEN} if is_right else {"error": "invalid_grant"})
        elif path == "/access":
            review = json.loads(body)
            self.answer(review | {"status": {"allowed": review["spec"].get("user") == "ada"}})
        elif path == "/admit":
            review = json.loads(body)
            response = {"uid": review.pop("request")["uid"], "allowed": False, "status": {"message": "not today"}}
            self.answer(review | {"response": response})


class RegistryFront(Handler):
    """A registry that wants a token, and then redirects to another one."""

    def do_GET(self):
        if self.path.startswith("/token"):
            self.answer({"token": "t"})
        elif self.headers["Authorization"] == "Bearer t":
            self.respond(307, {"Location": "http://other.test:5000" + self.path})
        else:
            self.respond(401, {"WWW-Authenticate": 'Bearer realm="http://token.test:8080/token"'})


threading.Thread(target=socketserver.ThreadingTCPServer(("", 8080), RegistryFront).serve_forever).start()
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain("peer.crt", "peer.key")
server = socketserver.ThreadingTCPServer(("", 8443), Peers)
server.socket = tls.wrap_socket(server.socket, server_side=True)
server.serve_forever()
