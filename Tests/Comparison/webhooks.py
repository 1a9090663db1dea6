"""The HTTP client beside Go's: an admission webhook that allows everything, and answers in sloppy ways."""
import base64
import contextlib
import gzip
import json
import socket
import ssl
import threading

from generator import habits_of
from side import Subject
from waiting import until

PORT = 18443
# A seed's webhook has one or two of these habits.
HABITS = """
    http-1.0 no-reason status-201 status-206 status-500 bare-line-feeds continue-first hints-first no-length
    no-close-notify chunked chunk-extension upper-case-chunks trailer cut-chunks length-and-chunks repeated-length
    two-lengths padded-length long-length lower-case-names folded-header empty-header binary-header many-headers
    long-header space-before-colon no-content-type text-content-type charset upper-case-content-type yaml gzip
    trailing-line-feed byte-by-byte closes-after-keep-alive redirect-307 redirect-308 other-case-keys extra-fields
""".split()


def body_of(review, habits):
    uid, allowed = ("UID", "Allowed") if "other-case-keys" in habits else ("uid", "allowed")
    answer = {"apiVersion": review["apiVersion"], "kind": review["kind"], "response": {uid: review["request"]["uid"], allowed: True}}
    if "extra-fields" in habits:
        answer["response"].update(status=None, note={"a": 1})
    return json.dumps(answer).encode() + b"\n" * ("trailing-line-feed" in habits)


def framed(body, habits):
    """Returns the header fields that tell where a body ends, and the body as it is sent."""
    if habits & {"chunked", "chunk-extension", "upper-case-chunks", "trailer", "cut-chunks", "length-and-chunks"}:
        size = "%X" if "upper-case-chunks" in habits else "%x"
        extension = ";a=b" if "chunk-extension" in habits else ""
        chunks = b"".join((size % len(part) + extension).encode() + b"\r\n" + part + b"\r\n" for part in [body[:26], body[26:]])
        end = b"" if "cut-chunks" in habits else b"0\r\n" + b"X-Sum: 1\r\n" * ("trailer" in habits) + b"\r\n"
        return ["Transfer-Encoding: chunked"] + [f"Content-Length: {len(body)}"] * ("length-and-chunks" in habits), chunks + end
    if "no-length" in habits:
        return [], body
    length = len(body) + 5 * ("long-length" in habits)
    fields = [f"Content-Length:   {length}  " if "padded-length" in habits else f"Content-Length: {length}"]
    return fields * (1 + ("repeated-length" in habits)) + [f"Content-Length: {length + 1}"] * ("two-lengths" in habits), body


def response_to(review, path, takes_gzip, habits):
    redirect = next((habit[-3:] for habit in sorted(habits) if habit.startswith("redirect-")), None)
    if redirect and not path.startswith("/moved"):
        return f"HTTP/1.1 {redirect} Moved\r\nLocation: /moved\r\nContent-Length: 0\r\nConnection: close\r\n\r\n".encode()
    is_zipped = "gzip" in habits and takes_gzip
    body = body_of(review, habits)
    fields, body = framed(gzip.compress(body, mtime=0) if is_zipped else body, habits)
    types = {"text-content-type": "text/plain", "charset": "application/json; charset=UTF-8",
             "upper-case-content-type": "Application/JSON", "yaml": "application/yaml"}
    if "no-content-type" not in habits:
        fields.append(f"Content-Type: {next((types[habit] for habit in sorted(habits) if habit in types), 'application/json')}")
    others = {"folded-header": ["X-Note: one", "  two"], "empty-header": ["X-Note:"], "binary-header": ["X-Note: \xfc\xff"],
              "many-headers": [f"X-{number}: a" for number in range(300)], "long-header": ["X-Note: " + "a" * 100_000],
              "space-before-colon": ["X-Note : a"]}
    fields += [field for habit in sorted(habits) for field in others.get(habit, [])] + ["Content-Encoding: gzip"] * is_zipped
    fields += ["Connection: close"] * ("closes-after-keep-alive" not in habits)
    status = next((habit[-3:] for habit in sorted(habits) if habit.startswith("status-")), "200")
    line = f"HTTP/{'1.0' if 'http-1.0' in habits else '1.1'} {status}" + " Fine" * ("no-reason" not in habits)
    lines = [line, *(field.lower() if "lower-case-names" in habits else field for field in fields), "", ""]
    head = ("\n" if "bare-line-feeds" in habits else "\r\n").join(lines).encode("latin-1")
    early = b"HTTP/1.1 100 Continue\r\n\r\n" * ("continue-first" in habits) + b"HTTP/1.1 103 Hints\r\n\r\n" * ("hints-first" in habits)
    return early + head + body


class Webhooks(Subject):
    @classmethod
    def input_of(cls, seed):
        return habits_of(seed, HABITS)

    def serve(self, connection):
        with contextlib.suppress(OSError, ValueError, IndexError), self.tls.wrap_socket(connection, server_side=True) as stream:
            with stream.makefile("rb") as reader:
                path = reader.readline().split()[1].decode()
                fields = dict(line.decode().lower().strip().split(": ", 1) for line in iter(reader.readline, b"\r\n"))
                review = json.loads(reader.read(int(fields["content-length"])))
            habits = set(review["request"]["object"].get("data", []))
            self.calls += 1
            response = response_to(review, path, "gzip" in fields.get("accept-encoding", ""), habits)
            step = 7 if "byte-by-byte" in habits else len(response)
            for start in range(0, len(response), step):
                stream.sendall(response[start:start + step])
            if "no-close-notify" not in habits:
                stream.settimeout(0.05)
                stream.unwrap()

    def accept(self, listener):
        with contextlib.suppress(OSError):
            while True:
                self.serve(listener.accept()[0])

    def register(self):
        self.run("""openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=hook \\
            -addext subjectAltName=IP:127.0.0.1 -keyout $D/hook.key -out $D/hook.crt 2> /dev/null""")
        certificate = self.machine.directory / "hook.crt"
        self.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.tls.load_cert_chain(certificate, self.machine.directory / "hook.key")
        self.require("POST", "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations", {
            "metadata": {"name": "sloppy"},
            "webhooks": [{
                "name": "sloppy.example.com", "admissionReviewVersions": ["v1"], "sideEffects": "None", "timeoutSeconds": 30,
                "clientConfig": {"url": f"https://127.0.0.1:{PORT}/", "caBundle": base64.b64encode(certificate.read_bytes()).decode()},
                "objectSelector": {"matchLabels": {"sloppy": "yes"}},
                "rules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["configmaps"]}],
            }],
        })

    def create(self, habits):
        """Returns whether the object was admitted. A failed call is described in each client's own words."""
        body = {"metadata": {"name": "a", "labels": {"sloppy": "yes"}}, "data": dict.fromkeys(habits, "")}
        status = self.request("POST", "/api/v1/namespaces/default/configmaps?dryRun=All", body).status
        return "admitted" if status == 201 else f"refused with {status}"

    def answer(self, habits):
        answer = self.create(habits)
        if "closes-after-keep-alive" in habits:
            # Either client may take that connection for its next call before it has seen the close.
            until(lambda: self.create([]) == "admitted", "a new connection")
        return {" ".join(sorted(habits)): answer}

    def answers(self, inputs):
        self.calls = 0
        self.register()
        with socket.create_server(("127.0.0.1", PORT)) as listener:
            threading.Thread(target=self.accept, args=[listener], daemon=True).start()
            until(lambda: self.create([]) == "admitted" and self.calls, "the webhook")
            return {seed: self.answer(habits) for seed, habits in inputs.items()}
