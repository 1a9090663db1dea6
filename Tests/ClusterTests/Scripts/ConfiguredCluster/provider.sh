# shellcheck shell=bash
encode() { basenc --base64url -w 0 | tr -d =; }
issuer=https://192.0.2.1:9443; mkdir -p www/.well-known
modulus=$(openssl rsa -in peer.key -noout -modulus | cut -d = -f 2 | basenc -d --base16 | encode)
echo '{"keys": [{"kty": "RSA", "kid": "1", "e": "AQAB", "n": "'$modulus'"}]}' > www/keys
echo '{"issuer": "'$issuer'", "jwks_uri": "'$issuer/keys'"}' > www/.well-known/openid-configuration
python3 -c 'import http.server as h, os, ssl
server = h.ThreadingHTTPServer(("192.0.2.1", 9443), h.SimpleHTTPRequestHandler)
context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER); context.load_cert_chain("peer.crt", "peer.key")
server.socket = context.wrap_socket(server.socket, server_side=True)
os.chdir("www"); server.serve_forever()' 2>/dev/null &
claims='{"iss": "'$issuer'", "aud": "martlet", "sub": "ada", "exp": '$((EPOCHSECONDS + 3600))'}'
token=$(printf '{"alg": "RS256", "kid": "1"}' | encode).$(printf %s "$claims" | encode)
token=$token.$(printf %s $token | openssl dgst -sha256 -sign peer.key | encode)
user_at() {
    curl -sk -H "Authorization: Bearer $token" -H 'Content-Type: application/json' -d '{}' \
        https://$1:6443/apis/authentication.k8s.io/v1/selfsubjectreviews | jq -er .status.userInfo.username
}
