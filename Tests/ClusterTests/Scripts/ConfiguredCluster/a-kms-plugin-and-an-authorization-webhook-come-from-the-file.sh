# shellcheck shell=bash
# The plugin's cipher reverses the bytes. Each of its messages has only short strings, which are simple to encode.
cat > peers.py <<'END'
import concurrent.futures, grpc, http.server, json, os, ssl
def message(*values): return b"".join(bytes([8 * n + 10, len(value)]) + value for n, value in enumerate(values))
def reversed_first(request): return request[2:2 + request[1]][::-1]
methods = {
    "Status": lambda request, _: message(b"v2", b"ok", b"key-1"),
    "Encrypt": lambda request, _: message(reversed_first(request), b"key-1"),
    "Decrypt": lambda request, _: message(reversed_first(request)),
}
handlers = {name: grpc.unary_unary_rpc_method_handler(method) for name, method in methods.items()}
plugin = grpc.server(concurrent.futures.ThreadPoolExecutor())
plugin.add_generic_rpc_handlers([grpc.method_handlers_generic_handler("v2.KeyManagementService", handlers)])

class Webhook(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        body = json.dumps(review | {"status": {"allowed": review["spec"].get("user") == "ada"}}).encode()
        self.send_response(200); self.send_header("Content-Type", "application/json")
        self.send_header("Content-Length", len(body)); self.end_headers(); self.wfile.write(body)
webhook = http.server.ThreadingHTTPServer(("192.0.2.1", 9444), Webhook)
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER); tls.load_cert_chain("peer.crt", "peer.key")
webhook.socket = tls.wrap_socket(webhook.socket, server_side=True)
plugin.add_insecure_port(f"unix://{os.getcwd()}/kms.sock"); plugin.start()
webhook.serve_forever()
END
$PYTHON peers.py >/dev/null 2>&1 &
until_true test -S kms.sock
cat > keys.yaml <<END
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources: [{resources: [secrets], providers: [{kms: {apiVersion: v2, name: vault, endpoint: "unix://$D/kms.sock"}}]}]
END
cat > webhook.yaml <<END
clusters: [{name: hook, cluster: {server: "https://192.0.2.1:9444", certificate-authority: $D/peer.crt}}]
users: [{name: hook, user: {}}]
contexts: [{name: hook, context: {cluster: hook, user: hook}}]
current-context: hook
END
start_etcd 1
configure <<END
store: {etcd: {servers: ["https://192.0.2.1:31379"], $files}}
networking: {backend: none}
apiServer:
  encryptionConfigFile: keys.yaml
  authorization: {modes: [Node, RBAC, Webhook], webhookConfigFile: webhook.yaml}
END
echo "== stored"; martlet up $F --detach --config config.yaml | grep Error
k create secret generic kept --from-literal a=b >/dev/null
ask_etcd get --print-value-only /registry/secrets/default/kept | grep -ao '^k8s:enc:kms:v2:vault:'
echo "== restart"; restart
k get secret kept --as ada -o name; k auth can-i get secrets --as bob | cut -c 1-2
