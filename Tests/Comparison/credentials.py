"""Pull Secrets beside the kubelet and containerd: which logins a registry gets, and in which order."""
import base64
import collections
import http.server
import json
import threading

from generator import Generator
from side import NodeSubject
from waiting import until

HOST = "127.0.0.1:5000"
# The spellings in one list mean the same. Kubernetes would try two of them in any order.
PATTERNS = [
    [HOST, HOST, f"http://{HOST}", f"https://{HOST}/", f"https://{HOST}/v1/", f"{HOST}/v2/"],
    [f"{HOST}/team", f"https://{HOST}/v2/team"], [f"{HOST}/team/"], [f"{HOST}/te"], ["127.0.0.*:5000"], ["*.*.*.1:5000/team"],
    ["127.0.0.1", f"{HOST}/other", f"{HOST}/v2", f"{HOST}/*", "*:5000", "127.0.0.1:*", "", f" {HOST}"],
]
BATCH_SIZE = 20


def encode(text):
    return base64.b64encode(text.encode()).decode()


def json_object(members):
    """Writes pairs of a key and a JSON text, which may repeat a key."""
    return "{" + ", ".join(f'"{key}": {value}' for key, value in members) + "}"


class Secrets(Generator):
    """Makes the pull Secrets of a pod. Each user's name is unique, so that an answer shows where a login came from."""

    count = 0

    def spell(self, key):
        return self.random.choice([key] * 4 + [key.capitalize(), key.upper()])

    def login(self):
        self.count += 1
        user = f"user{self.count}"
        password = self.random.choice(["secret", "secret", "a:b", "pä ß?>~", "line\n", " padded ", ""])
        plain = [("username", user), ("password", password)]
        auth = encode(f"auth{self.count}:{password}")
        auth = self.random.choice([auth, auth, auth.rstrip("="), auth + "\n", auth[:8] + "\r\n" + auth[8:]])
        members = self.random.choice([plain, plain, [("auth", auth)], [("auth", auth)], [*plain, ("auth", auth)], plain[:1], []])
        harmless = [("email", "a@b"), ("email", None), ("auth", ""), ("auth", None), ("username", None),
                    ("username", f"other{self.count}"), ("password", ""), ("unknown", {"username": [1]}),
                    ("identitytoken", "t"), ("registrytoken", "t")]
        malformed = [("password", 1234), ("email", False), ("auth", "not base64"), ("auth", encode("no colon"))]
        members = members + self.random.sample(harmless, self.random.randint(0, 2))
        if self.random.random() < 0.03:
            members.append(self.random.choice(malformed))
        self.random.shuffle(members)
        # A field may be there twice, but only in two spellings.
        spelled = {self.spell(key): json.dumps(value) for key, value in members}
        return json_object(spelled.items())

    def secret(self):
        patterns = [self.random.choice(spellings) for spellings in self.random.sample(PATTERNS, self.random.randint(1, 3))]
        patterns += patterns[:1] * (self.random.random() < 0.15)
        entries = [(pattern, self.random.choice([self.login()] * 15 + ["null"])) for pattern in patterns]
        auths = (self.spell("auths"), json_object(entries))
        members = self.random.choice([[auths]] * 5 + [[("credsStore", '"desktop"'), auths], [("auths", "null"), auths], entries])
        new, old = {".dockerconfigjson": json_object(members)}, {".dockercfg": json_object(entries)}
        other = {".dockerconfigjson": json_object([("auths", json_object([(HOST, self.login())]))])}
        kind, data = self.random.choice([("dockerconfigjson", new)] * 8 + [("dockercfg", old)] * 3 + [
            ("dockercfg", old | other), ("dockercfg", {".dockercfg": json_object([auths])}), ("opaque", new),
            ("dockerconfigjson", {".dockerconfigjson": self.random.choice(["null", "[]", '"text"', "{", "{} {}", "\ufeff{}"])})])
        return {"type": "Opaque" if kind == "opaque" else f"kubernetes.io/{kind}", "stringData": data}


class Registry(http.server.BaseHTTPRequestHandler):
    """Refuses every login, so that a node shows all that it has. It notes them in `server.logins`, by the image's name."""

    def log_message(self, *_):
        pass

    def do_GET(self):
        name = self.path.partition("/manifests/")[0].rpartition("/")[-1]
        logins = self.server.logins[name]
        if self.headers["Authorization"]:
            logins.append(base64.b64decode(self.headers["Authorization"].removeprefix("Basic ")).decode())
        self.send_response(401)
        self.send_header("WWW-Authenticate", 'Basic realm="r"')
        self.end_headers()

    do_HEAD = do_GET


class Credentials(NodeSubject):
    @classmethod
    def input_of(cls, seed):
        secrets = Secrets(seed)
        return [secrets.secret() for _ in range(secrets.random.choice([1, 1, 2, 3]))]

    def create(self, name, secrets):
        """Creates the Secrets and their pod, and returns the API server's verdicts on the former."""
        references = [{"name": f"{name}-{index}"} for index in range(len(secrets))]
        responses = [self.request("POST", "/api/v1/namespaces/default/secrets", {"metadata": reference, **secret})
                     for reference, secret in zip(references, secrets)]
        container = {"name": "main", "image": f"{HOST}/team/{name}:1"}
        self.create_pod(name, {"containers": [container], "imagePullSecrets": references, "hostNetwork": True})
        return str([response.status for response in responses])

    def has_failed(self, name):
        statuses = self.get(f"{self.pods}/{name}")["status"].get("containerStatuses", [])
        return any(status["state"]["waiting"]["reason"] != "ContainerCreating" for status in statuses)

    def answers(self, inputs):
        found, seeds = {}, list(inputs)
        with http.server.ThreadingHTTPServer(("127.0.0.1", 5000), Registry) as server:
            server.logins = collections.defaultdict(list)
            threading.Thread(target=server.serve_forever, daemon=True).start()
            for start in range(0, len(seeds), BATCH_SIZE):
                names = {seed: f"seed-{seed}" for seed in seeds[start:start + BATCH_SIZE]}
                found |= {seed: {"Secrets": self.create(name, inputs[seed])} for seed, name in names.items()}
                for seed, name in names.items():
                    until(lambda: self.has_failed(name), f"the pull of {name} to fail")
                    self.require("DELETE", f"{self.pods}/{name}?gracePeriodSeconds=0")
                    logins = list(dict.fromkeys(server.logins[name])) if name in server.logins else "no request"
                    found[seed]["logins"] = str(logins)
            server.shutdown()
        return found
