# shellcheck shell=bash
cd $D || exit
ip addr add 198.51.100.1/32 dev lo
openssl req -x509 -newkey rsa:2048 -nodes -keyout key.pem -out ca.pem -subj /CN=outside 2>/dev/null -addext \
    "subjectAltName=$(printf 'DNS:%s.test,' registry login keys hook)IP:198.51.100.1,IP:192.0.2.1,IP:127.0.0.1"
echo "198.51.100.1 registry.test other.test login.test keys.test hook.test api.test front.test token.test" >hosts
printf '%s\n' 'Port 3128' 'Listen 127.0.0.1' 'BasicAuth ada sesame' 'LogLevel Connect' \
    "LogFile \"$D/proxy.log\"" >proxy.conf
unshare -m sh -c 'mount --bind hosts /etc/hosts && exec tinyproxy -d -c proxy.conf' >/dev/null 2>&1 &
# The same proxy behind TLS.
cat ca.pem key.pem >both.pem
printf '%s\n' 'listen tls' "bind 127.0.0.1:3129 ssl crt $D/both.pem" 'server proxy 127.0.0.1:3128' >haproxy.conf
haproxy -f haproxy.conf >/dev/null 2>&1 &

storage="storage: {filesystem: {rootdirectory: $D/registry}}"
echo "{version: 0.1, $storage, http: {addr: ':5000'}}" >plain.yaml
echo "{version: 0.1, $storage, http: {addr: ':5443', tls: {certificate: ca.pem, key: key.pem}}}" >secure.yaml
for file in plain.yaml secure.yaml; do docker-registry serve $file >/dev/null 2>&1 & done
mkdir -p root/bin && cp /bin/busybox root/bin && tar -C root -cf image.tar bin
until_true skopeo copy --dest-tls-verify=false tarball:image.tar docker://127.0.0.1:5000/app:1
for host in registry.test other.test 198.51.100.1; do
    mkdir -p certs.d/$host:5443 && cp ca.pem certs.d/$host:5443/ca.crt
done
mkdir certs.d/front.test && echo 'server = "http://front.test:8080"' >certs.d/front.test/hosts.toml

# An identity provider, a webhook, and a registry that wants a token and then redirects.
encode() { basenc --base64url -w0 | tr -d =; }
modulus=$(openssl rsa -in key.pem -noout -modulus | cut -d= -f2 | basenc -d --base16 | encode)
MODULUS=$modulus python3 - >/dev/null 2>&1 <<'END' &
import http.server, json, os, ssl, threading
class Handler(http.server.BaseHTTPRequestHandler):
    def answer(self, value):
        body = json.dumps(value).encode()
        self.send_response(200)
        self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", len(body))
        self.end_headers()
        self.wfile.write(body)
    def do_GET(self):
        key = {"kty": "RSA", "kid": "1", "e": "AQAB", "n": os.environ["MODULUS"]}
        self.answer({"keys": [key]} if self.path == "/keys"
                    else {"issuer": "https://login.test:8443", "jwks_uri": "https://keys.test:8443/keys"})
    def do_POST(self):
        review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        review["response"] = {"uid": review.pop("request")["uid"], "allowed": False, "status": {"message": "not today"}}
        self.answer(review)
class Front(Handler):
    def do_GET(self):
        if self.path.startswith("/token"):
            return self.answer({"token": "t"})
        self.send_response(307 if self.headers["Authorization"] == "Bearer t" else 401)
        self.send_header("WWW-Authenticate", 'Bearer realm="http://token.test:8080/token"')
        self.send_header("Location", "http://other.test:5000" + self.path)
        self.end_headers()
threading.Thread(target=http.server.ThreadingHTTPServer(("", 8080), Front).serve_forever).start()
server, tls = http.server.ThreadingHTTPServer(("", 8443), Handler), ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
tls.load_cert_chain("both.pem")
server.socket = tls.wrap_socket(server.socket, server_side=True)
server.serve_forever()
END
proxy=http://ada:sesame@127.0.0.1:3128
until_true curl -f --cacert ca.pem --proxy-cacert ca.pem -x https://ada:sesame@127.0.0.1:3129 \
    https://registry.test:5443/v2/
until_true curl -f --cacert ca.pem https://127.0.0.1:8443/

unset {HTTP,HTTPS,NO}_PROXY {http,https,no}_proxy
pull() { $M image pull --data-dir "${2:-$D/scratch}" --registry-config-path $D/certs.d "$1/app:1" 2>&1 | tee -a shown; }
echo "== no proxy there"; https_proxy=ada:sesame@127.0.0.1:9 pull registry.test:5443
echo "== wrong password"; HTTPS_PROXY=http://ada:sesame2@127.0.0.1:3128 pull registry.test:5443
echo "== socks"; HTTPS_PROXY=socks5://ada:sesame@127.0.0.1:3128 pull registry.test:5443
echo "== exempt"; HTTPS_PROXY=$proxy NO_PROXY=.test RES_OPTIONS="timeout:1 attempts:0" pull registry.test:5443
echo "== by address"; HTTPS_PROXY=$proxy pull 198.51.100.1:5443
# The certificate is also for the proxy's address, which must not count.
echo "== wrong name"; HTTPS_PROXY=$proxy pull other.test:5443
echo "== TLS to the proxy"; HTTPS_PROXY=https://ada:sesame@127.0.0.1:3129 pull registry.test:5443

echo "== first start"
known=$(wc -l <proxy.log)
HTTPS_PROXY=$proxy http_proxy=$proxy timeout 100 $M up $F --detach --registry-config-path $D/certs.d \
    --kube-apiserver-arg oidc-issuer-url=https://login.test:8443 --kube-apiserver-arg oidc-client-id=cluster \
    --kube-apiserver-arg oidc-ca-file=$D/ca.pem 2>&1 | tee -a shown
$M stop $F
# As after a reboot, nothing gives the variables now.
echo "== start"; timeout 100 $M up $F --detach 2>&1 | tee -a shown
echo "== pod"
until_true k run app --image registry.test:5443/app:1 --command /bin/busybox sleep 1000
k wait --for condition=Ready --timeout 100s pod/app
k delete pod app --force >/dev/null
echo "== plain"; pull front.test $D/data

echo "== login"
token=$(printf '{"alg":"RS256","kid":"1"}' | encode).$(printf \
    '{"iss":"https://login.test:8443","aud":"cluster","sub":"ada","exp":%d}' $(($(date +%s) + 900)) | encode)
token+=.$(printf %s "$token" | openssl dgst -sha256 -sign key.pem | encode)
eventually kubectl --kubeconfig /dev/null -s https://127.0.0.1:6443 --insecure-skip-tls-verify \
    --token "$token" auth whoami

hook() {
    k apply -f - >/dev/null <<END
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: $2}
webhooks:
- name: hook.example.com
  clientConfig: {url: "https://$1:8443/", caBundle: $(base64 -w0 ca.pem)}
  rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [$2s]}]
  admissionReviewVersions: [v1]
  sideEffects: None
END
    until_true eval "! kubectl create $2 x --dry-run=server"
    k create $2 x --dry-run=server
}
echo "== webhook"; hook hook.test configmap
echo "== own address"; hook 192.0.2.1 serviceaccount

echo "== mctl"
sed -E "s|^( *)server: .*|\1server: https://api.test:6443\n\1tls-server-name: kubernetes\n\1proxy-url: $proxy|" \
    $KUBECONFIG >remote.kubeconfig
$MCTL --kubeconfig remote.kubeconfig get namespaces
echo "== requests"; tail -n +$((known + 1)) proxy.log | sed -n 's/.*Request (file descriptor [0-9]*): //p' | sort -u
echo "== password shown"; $M logs $F 2>&1 | cat - shown | grep sesame
