# shellcheck shell=bash
encode() { basenc --base64url -w 0 | tr -d =; }
issuer=https://192.0.2.1:9443; mkdir -p www/.well-known
modulus=$(openssl rsa -in peer.key -noout -modulus | cut -d = -f 2 | basenc -d --base16 | encode)
echo '{"keys": [{"kty": "RSA", "kid": "1", "e": "AQAB", "n": "'$modulus'"}]}' > www/keys
jq -n --arg url $issuer '{issuer: $url, jwks_uri: "\($url)/keys", authorization_endpoint: "\($url)/authorize",
    token_endpoint: "\($url)/token"}' > www/.well-known/openid-configuration
# The code of a sign-in is its PKCE challenge, and so only the holder of the verifier gets the token for it.
python3 -c 'import base64, hashlib, http.server as h, json, os, ssl, urllib.parse as u
class Provider(h.SimpleHTTPRequestHandler):
    def do_GET(self):
        if not self.path.startswith("/authorize?"): return super().do_GET()
        query = dict(u.parse_qsl(u.urlsplit(self.path).query))
        answer = u.urlencode({"code": query["code_challenge"], "state": query["state"]})
        self.send_response(302); self.send_header("Location", query["redirect_uri"] + "?" + answer); self.end_headers()
    def do_POST(self):
        form = dict(u.parse_qsl(self.rfile.read(int(self.headers["Content-Length"])).decode()))
        challenge = base64.urlsafe_b64encode(hashlib.sha256(form["code_verifier"].encode()).digest()).decode()
        is_right = challenge.rstrip("=") == form["code"] and form["client_id"] == "martlet"
        answer = {"id_token": open("../token").read()} if is_right else {"error": "invalid_grant"}
        body = json.dumps(answer).encode()
        self.send_response(200); self.send_header("Content-Length", len(body)); self.end_headers(); self.wfile.write(body)
server = h.ThreadingHTTPServer(("192.0.2.1", 9443), Provider)
context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER); context.load_cert_chain("peer.crt", "peer.key")
server.socket = context.wrap_socket(server.socket, server_side=True)
os.chdir("www"); server.serve_forever()' 2>/dev/null &
claims='{"iss": "'$issuer'", "aud": "martlet", "sub": "ada", "exp": '$((EPOCHSECONDS + 3600))'}'
token=$(printf '{"alg": "RS256", "kid": "1"}' | encode).$(printf %s "$claims" | encode)
token=$token.$(printf %s $token | openssl dgst -sha256 -sign peer.key | encode)
printf %s $token > token
user_at() {
    curl -sk -H "Authorization: Bearer $token" -H 'Content-Type: application/json' -d '{}' \
        https://$1:6443/apis/authentication.k8s.io/v1/selfsubjectreviews | jq -er .status.userInfo.username
}
