"""Exec, attach and port-forward beside kube-apiserver, the kubelet and containerd, as clients other than kubectl use them."""
import concurrent.futures
import hashlib
import json
import re
import urllib.parse

from channels import BINARY, PING, RESIZE, SPDY, STATUS, STDERR, STDIN, STDOUT, WebSocket
from generator import Generator
from side import NodeSubject
from waiting import until

V1, V2, V3, V4, V5 = [version + "channel.k8s.io" for version in ["", "v2.", "v3.", "v4.", "v5."]]
V1_BASE64, V4_BASE64 = "base64.channel.k8s.io", "v4.base64.channel.k8s.io"
OFFERS = [[], [V1], [V1_BASE64], [V4], [V4], [V4_BASE64], [V5], [V5], [V5, V4], ["other", V4], [V4, V3, V2, V1], [V1, V4]]
SPDY_OFFERS = [[V4], [V3], [V4, V3, V2, V1], [V5, V4], ["other", V4], [f"{V4}, {V3}"]]
YES, NO = ["true"] * 4 + ["1", "True", "yes", ""], [None] * 4 + ["false", "0", "False"]
SCRIPTS = [
    "true", "echo out; echo err >&2; exit 3", "exit 255", "kill -KILL $$", "kill -TERM $$", "seq 100000", "seq 50000 >&2",
    r"printf 'a\0\377\r\n'", "echo $TERM $HOME $PWD; umask; id", "for n in 0 1 2; do test -t $n; echo $?; done",
    "for n in 0 1 2; do stat -Lc %F /proc/$$/fd/$n; done", "echo out > /dev/stdout; echo err > /dev/stderr",
    "sleep 60 > /dev/null 2>&1 & echo started", "(sleep 6; echo late) & echo early",
    "grep -E 'SigBlk|SigIgn' /proc/self/status; ls /proc/self/fd",
]
COMMANDS = [["sh", "-c", script] for script in SCRIPTS]
COMMANDS += [["echo", "", "a b+c&d=%", "é;"], ["missing"], ["/etc/passwd"], ["/etc"], []]
# Each of these leaves the terminal with 33 rows of 101 columns. A bar divides two messages.
SIZES = [
    '{"Width":101,"Height":33}\n', '{"height":33,"width":101}', ' { "WIDTH" : 101 , "HEIGHT" : 33 } ', '{"Width":1|01,"Hei|ght":33}',
    '{"Width":5,"Height":6}{"Width":101,"Height":33}', '{"Width":5,"Height":6}\n|{"Width":101,"Height":33}\n',
    '{"Width":5,"Height":33,"width":101}', '{"Width":101,"Height":33,"width":null}', '{"Width":101,"Height":33,"pixels":[1,2]}',
    '{"pixels":{"x":1},"Width":101,"Height":33}', r'{"title":"\"}","Width":101,"Height":33}', 'null {"Width":101,"Height":33}',
    '{}|{"Width":101,"Height":33}',
]
# None of these changes the size.
NO_SIZES = ['{"Width":0,"Height":0}', '{"Width":7}', '{"Width":7,"Height":0}', '{"Width":"7","Height":"8"}', '{"Width":-7,"Height":8}',
            '{"Width":70000,"Height":8}', '{"Width":7.5,"Height":8}', '{"cols":7,"rows":8}', "7x8"]
SERVERS = """nc -ll -p 81 -e head -n 1 & nc -ll -p 82 -e seq 50000 & nc -ll -p 83 -e true & nc -ll -p 80 -e echo first"""
LISTENER = 'while read word code; do [ $word = exit ] && exit $code; echo err $word >&2; echo out $word; done; exit 5'

# Identifiers, paths of the node, and words that depend on its hosts file or on the version of runc or crun.
VARIATIONS = [
    ("[0-9a-f]{64}", "ID"), ('network namespace "[^"]+"', "network namespace"), (" IPv6 dial .*", ""),
    ("(OCI runtime exec failed: ).*?(executable file not found|permission denied)", r"\1\2"),
]


class Session(Generator):
    """Makes a request, and the steps that follow it. Each step names a method of the client, with its arguments."""

    def make(self):
        pick = self.random.choice
        self.is_spdy = self.random.random() < 0.2
        self.offers = pick(SPDY_OFFERS if self.is_spdy else OFFERS)
        self.streams = {name for name in ["stdin", "stdout", "stderr", "tty"] if self.random.random() < 0.6}
        topic = pick([self.command] * 3 + [self.input] * 2 + [self.resize, self.attach, self.forward, self.refusal])
        session = {"topic": topic.__name__, "method": "POST" if self.is_spdy else "GET", "pod": "shared", "steps": [], **topic()}
        return {"is_spdy": self.is_spdy, "offers": self.offers, "streams": sorted(self.streams), **session}

    @property
    def can_close(self):
        return self.is_spdy or V5 in self.offers

    def path(self, name, command=(), container="main"):
        flags = [(flag, self.random.choice(YES if flag in self.streams else NO)) for flag in ["stdin", "stdout", "stderr", "tty"]]
        query = [("container", container), *flags, *[("command", word) for word in command]]
        return name + "?" + urllib.parse.urlencode([(key, value) for key, value in query if value is not None])

    def command(self):
        # containerd loses some output of a terminal that has no input.
        if "tty" in self.streams:
            self.streams.add("stdin")
        readers = [] if "stdin" in self.streams else [["cat"]]
        return {"path": self.path("exec", self.random.choice(COMMANDS + readers), self.random.choice(["main", "user"]))}

    def input(self):
        self.streams = self.streams - {"tty"} | {"stdin", "stdout"}
        texts = self.random.choices(["a", "line\n", "\0\4\r\n", "0123456789" * 4000], k=self.random.randint(1, 5))
        steps = []
        for text in texts:
            noise = [["send", STDIN, ""], ["send", STDOUT, "x"], ["send", STATUS, "x"], ["send", 9, "x"], ["send", 20, "x"],
                     ["frame", BINARY, ""], ["frame", PING, "p"]]
            steps += self.random.sample(noise, 0 if self.is_spdy else self.random.randint(0, 1))
            steps.append(["send", STDIN, text, self.random.choice(["whole"] * 8 + ["other-opcode", "fragments"])])
        if self.can_close:
            return {"path": self.path("exec", ["md5sum"]), "steps": [*steps, ["close", STDIN]]}
        # The last message ends the command, also if some before it have not arrived.
        return {"path": self.path("exec", ["sh", "-c", "sed /end/q | md5sum"]), "steps": [*steps, ["send", STDIN, "end\nend\n"]]}

    def resize(self):
        self.streams |= {"stdin", "stdout", "tty"}
        script = "stty -echo; for _ in $(seq 200); do stty size 2>&1 | grep 33 && break; sleep 0.1; done; echo set; read _; stty size"
        steps = [["send", RESIZE, text] for text in self.random.choice(SIZES).split("|")]
        steps += [["expect", "set"], ["send", RESIZE, self.random.choice(NO_SIZES)], ["send", STDIN, "\n"]]
        return {"path": self.path("exec", ["sh", "-c", script]), "steps": steps}

    def attach(self):
        self.streams |= {"stdin", "stdout"}
        container = {"stdin": True, "stdinOnce": self.random.random() < 0.5, "tty": "tty" in self.streams}
        # The container's own setting counts. Over SPDY, the server would wait for other streams than the client opens.
        if not self.is_spdy and not self.can_close and self.random.random() < 0.3:
            self.streams = self.streams - {"stderr"} ^ {"tty"}
        endings = [["send", STDIN, "exit 3\n"], ["leave"]] + [["close", STDIN]] * 2 * self.can_close
        has_errors = "stderr" in self.streams
        steps = [["send", STDIN, "one\n"], ["expect", "out one"], *[["expect", "err one"]] * has_errors, self.random.choice(endings)]
        return {"path": self.path("attach"), "container": container, "steps": steps}

    def forward(self):
        self.is_spdy = False
        self.offers = self.random.choice([[], [V4], [V4], [V4_BASE64], [V5, V4], [V1, V4]])
        ports = self.random.choices(["80", "81", "81", "82", "83", "99", "080"], k=self.random.choice([1, 2, 3, 7]))
        texts = self.random.choice([["hello\n"], ["hel", "", "lo\n"], ["a" * 40_000] * 3 + ["\n"]])
        steps = [["send", 2 * index, text] for text in texts for index, port in enumerate(ports) if port == "81"]
        return {"method": "GET", "path": "portforward?ports=" + self.random.choice([",", "&ports="]).join(ports), "steps": steps}

    def refusal(self):
        self.streams.add("stdout")
        name = self.random.choice(["exec", "attach"])
        ports = self.random.choice(["", "?port=80", "?ports=", "?ports=0", "?ports=-1", "?ports=65616", "?ports=http", "?ports=80,"])
        forward = {"is_spdy": False, "method": "GET", "offers": [V4], "path": "portforward" + ports}
        return self.random.choice([
            {"path": self.path(name, ["true"], container=self.random.choice(["finished", "waiting", "missing"]))},
            {"path": self.path("exec", ["true"], container=None)},
            {"path": self.path(name, ["true"]), "pod": self.random.choice(["missing", "completed"])},
            {"path": self.path(name, ["true"]), "offers": self.random.choice([["other"], ["v6.channel.k8s.io"]])},
            {"path": self.path("exec", ["true"]), "method": self.random.choice(["GET", "POST", "PUT"])},
            forward, forward, {**forward, "path": "portforward?ports=80", "pod": "completed"},
            {**forward, "path": "portforward?ports=80", "offers": self.random.choice([[V1], [V5]])},
        ])


def describe(data):
    """Returns the bytes as a text without `VARIATIONS`, or the digest of many."""
    if len(data) > 2000:
        return f"{len(data)} bytes, {hashlib.sha256(data).hexdigest()[:16]}"
    if data.startswith(b'{"'):
        data = json.dumps(json.loads(data), sort_keys=True).encode()
    text = repr(data)[2:-1]
    for pattern, replacement in VARIATIONS:
        text = re.sub(pattern, replacement, text)
    return text


class Streams(NodeSubject):
    kubelet_flags = "--max-pods 250"

    @classmethod
    def input_of(cls, seed):
        return Session(seed).make()

    def container(self, name, script, **fields):
        return {"name": name, "image": self.image, "command": ["sh", "-c", script], **fields}

    def states(self, pod):
        statuses = self.get(f"{self.pods}/{pod}")["status"].get("containerStatuses", [])
        return {status["name"]: status["state"] for status in statuses}

    def await_state(self, pod, state, container="main"):
        until(lambda: state in self.states(pod).get(container, {}), f"{container} of {pod} to be {state}")

    def start_pods(self):
        waiting = {"name": "waiting", "image": "martlet.local/missing:1", "imagePullPolicy": "Never"}
        user = self.container("user", "sleep 86400", securityContext={"runAsUser": 1000}, workingDir="/tmp")
        containers = [self.container("main", SERVERS), user, self.container("finished", "true"), waiting]
        self.create_pod("shared", {"containers": containers, "restartPolicy": "Never"})
        self.create_pod("completed", {"containers": [self.container("main", "true")], "restartPolicy": "Never"})
        self.await_state("shared", "terminated", container="finished")
        self.await_state("shared", "running", container="user")
        until(lambda: self.get(f"{self.pods}/completed")["status"]["phase"] == "Succeeded", "the pod to complete")

    def open(self, session):
        request = self.open_socket(), session["method"], f"{self.pods}/{session['pod']}/{session['path']}", session["offers"]
        if not session["is_spdy"]:
            return WebSocket(*request)
        streams = session["streams"]
        wanted = {STDIN: "stdin" in streams, STDOUT: "stdout" in streams, STDERR: "stderr" in streams and "tty" not in streams,
                  STATUS: True, RESIZE: "tty" in streams}
        return SPDY(*request, [channel for channel in wanted if wanted[channel]])

    def play(self, session):
        client = self.open(session)
        if client.status != 101:
            body = client.read(int(client.headers["Content-Length"] or 0)).strip()
            client.leave()
            return {"response": f"{client.status} {describe(body)}"}
        for name, *arguments in session["steps"]:
            getattr(client, name)(*arguments)
        client.receive_until()
        client.leave()
        channels = {f"channel {channel}": describe(data) for channel, data in sorted(client.received.items()) if data}
        return {"response": f"101 {client.protocol}, first message {client.first}, {client.ending}", **channels}

    def exit_code(self, session):
        """Tells by the code whether the first client has ended the container (3), or its input (5), or neither (7)."""
        container = session["container"]
        if not container["stdinOnce"] or container["tty"]:
            self.play({**session, "steps": [["send", STDIN, "exit 7\n"]]})
        self.await_state(session["pod"], "terminated")
        return str(self.states(session["pod"])["main"]["terminated"]["exitCode"])

    def answers(self, inputs):
        attachments = {seed: {**session, "pod": f"seed-{seed}"} for seed, session in inputs.items() if "container" in session}
        sessions = inputs | attachments
        for session in attachments.values():
            container = self.container("main", LISTENER, **session["container"])
            self.create_pod(session["pod"], {"containers": [container], "restartPolicy": "Never", "hostNetwork": True})
        self.start_pods()
        for session in attachments.values():
            self.await_state(session["pod"], "running")
        # New threads are in the network namespace of the one that starts them.
        with concurrent.futures.ThreadPoolExecutor(4) as pool:
            found = dict(zip(sessions, pool.map(self.play, sessions.values())))
        for seed, session in attachments.items():
            found[seed]["exit code"] = self.exit_code(session)
        return {seed: {f"{self.title(sessions[seed])}: {key}": answer for key, answer in found[seed].items()} for seed in found}

    @staticmethod
    def title(session):
        """Names the session in its questions, for the report and for the patterns in `differences.toml`."""
        steps = [step[-1] if step[-1] == "fragments" else step[0] for step in session["steps"]]
        habits = [habit for habit in ["fragments", "close", "leave"] if habit in steps]
        words = [session["topic"], "SPDY" if session["is_spdy"] else "WebSocket", session["method"], *session["offers"],
                 *session["streams"], *habits, session["pod"], urllib.parse.unquote_plus(session["path"])]
        return " ".join(words)
