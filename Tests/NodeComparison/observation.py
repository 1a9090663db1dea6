"""What is compared: a scenario's state on one node, as a flat dictionary of texts without IDs, times and addresses."""
import collections
import contextlib
import functools
import json
import os
import re
import stat

from node import path_of

# The kubelet drops an object's events beyond this number, so that nothing is known of later ones.
EVENT_BURST = 25
PROCESS_FIELDS = ["Umask", "Uid", "Gid", "Groups", "CapInh", "CapPrm", "CapEff", "CapBnd", "NoNewPrivs", "Seccomp"]
CGROUP_FILES = ["memory/memory.limit_in_bytes", "cpu/cpu.shares", "cpu/cpu.cfs_quota_us", "devices/devices.list",
                "memory.max", "memory.oom.group", "cpu.weight", "cpu.max"]
MASKS = [
    (r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "UID"),
    (r"(\w+://)?[0-9a-f]{64}", "ID"),
    (r"\d{4}-\d\d-\d\dT[\d:.]+Z", "TIME"),
    (r"\.\.\d{4}(_\d\d){5}\.\d+", "..TIME"),
    (r"10\.244\.\d+\.\d+", "POD_IP"),
    (r"kube-api-access-\w{5}", "kube-api-access"),
    (r"eyJ[\w.-]+", "TOKEN"),
    (r"(?s)-----BEGIN CERTIFICATE.*", "CERTIFICATE"),
    (r" in [\dhmsµ.]+ \([\dhmsµ.]+ including waiting\)\. Image size: \d+ bytes\.", " in SOME TIME"),
    (r"back-off [\dms]+ restarting", "back-off SOME TIME restarting"),
    # A container whose image cannot be pulled shows the error and the back-off in turn.
    (r"^ImagePullBackOff$", "ErrImagePull"),
    (r'^Back-off pulling image "[^"]*": ErrImagePull: ', ""),
]


@functools.lru_cache(100_000)
def mask(text, kubelet_root, memory):
    text = text.replace(kubelet_root, "KUBELET_ROOT").replace(memory, "ALLOCATABLE_MEMORY")
    for pattern, replacement in MASKS:
        text = re.sub(pattern, replacement, text)
    return text


def flatten(value, path, into):
    """Lists of named objects are compared by name, and their order separately."""
    if isinstance(value, list) and value and isinstance(value[0], dict) and value[0].keys() & {"name", "type"}:
        value = {each.get("name") or each["type"]: each for each in value}
        into[f"{path} order"] = " ".join(value)
    if isinstance(value, dict) and value:
        for key, each in value.items():
            flatten(each, f"{path}.{key}", into)
    elif value is not None:
        into[path] = value if isinstance(value, str) else json.dumps(value)


class Snapshot:
    """A node's pods, events and processes at one moment."""

    def __init__(self, node, namespace):
        self.node = node
        self.processes = node.containers()
        self.pods, self.events = {}, collections.defaultdict(list)
        if node.is_api_away:
            return
        self.pods = {pod["metadata"]["name"]: pod for pod in node.get(path_of("Pod", namespace))["items"]}
        for event in node.get(path_of("Event", namespace) + "?fieldSelector=involvedObject.kind=Pod")["items"]:
            self.events[event["involvedObject"]["name"]].append(event)

    def outline(self, scenario):
        """The part that is cheap to read again and again."""
        return self.masked(self.journal(scenario) | self.status(scenario) | self.reported_events(scenario))

    def observe(self, scenario):
        seen = self.logs(scenario)
        for name, process in self.processes.items():
            if name.startswith(f"{scenario.name}-"):
                # The container may end meanwhile.
                with contextlib.suppress(OSError):
                    seen |= {f"{name} sees {key}": value for key, value in view_from(process)}
        return self.outline(scenario) | self.masked(seen)

    def masked(self, seen):
        memory = str(int(self.node.allocatable["memory"].removesuffix("Ki")) * 1024)

        own = self.node.kubelet_root, memory
        return {mask(key, *own): mask(value, *own) for key, value in seen.items()}

    def journal(self, scenario):
        lines = scenario.control_file(self.node, "journal").read_text().splitlines()
        seen = {f"journal {line}": str(count) for line, count in collections.Counter(lines).items()}
        running = sorted(name for name in self.processes if name.startswith(f"{scenario.name}-"))
        return seen | {"running": " ".join(running)}

    def status(self, scenario):
        if self.node.is_api_away:
            return {}
        if scenario.name not in self.pods:
            return {"pod": "gone"}
        pod, seen = self.pods[scenario.name], {}
        flatten(pod["status"], "status", seen)
        flatten({key: value for key, value in pod["metadata"].items() if key.startswith(("deletion", "final"))}, "pod", seen)
        return seen

    def reported_events(self, scenario):
        seen, counts = {}, collections.Counter()
        for event in self.events[scenario.name]:
            part = event["involvedObject"].get("fieldPath", "pod")
            seen[f"event {event['type']} {event['reason']} of {part}: {event['message']}"] = "reported"
            counts[event["type"]] += event.get("count") or 1
        return seen | {f"events may be dropped {kind}": "yes" for kind in counts if counts[kind] >= EVENT_BURST}

    def logs(self, scenario):
        if scenario.name not in self.pods:
            return {}
        seen = {}
        for container in scenario.containers:
            for query in ["", "&previous=true"]:
                status, text = self.node.request("GET", f"{scenario.path()}/log?container={container['name']}{query}")
                message = json.loads(text)["message"] if text.startswith("{") and status != 200 else text
                seen[f"log of {container['name']}{query}"] = f"{status} {message}"
        return seen


def view_from(process):
    """Yields what a container sees, read from outside, which disturbs nothing and needs no API server."""
    root = process / "root"
    for variable in filter(None, (process / "environ").read_text().split("\0")):
        name, _, value = variable.partition("=")
        yield f"variable {name}", value
    status = dict(line.split(":", 1) for line in (process / "status").read_text().splitlines())
    for name in PROCESS_FIELDS:
        yield f"process {name}", " ".join(status[name].split())
    yield "process is first", str(status["NSpid"].split()[-1] == "1")
    yield "process directory", os.readlink(process / "cwd")
    for number in range(3):
        facts = (process / f"fd/{number}").stat()
        yield f"stream {number}", f"{stat.filemode(facts.st_mode)[0]}, may be reopened: {may_use(facts, status)}"
    yield "process OOM score", (process / "oom_score_adj").read_text()
    for line in (process / "limits").read_text().splitlines()[1:]:
        yield f"limit {line[:25].strip()}", " ".join(line[25:].split())
    for name in ["net", "ipc", "uts", "pid"]:
        yield f"host's {name}", str(os.readlink(process / "ns" / name) == os.readlink(process.parent / "1/ns" / name))
    for line in (process / "mountinfo").read_text().splitlines():
        place, options = line.split()[4:6]
        yield f"mount {place}", options
    for name in CGROUP_FILES:
        with contextlib.suppress(FileNotFoundError):
            yield f"cgroup {name}", " | ".join(sorted((root / "sys/fs/cgroup" / name).read_text().splitlines()))
    # A privileged container has the host's devices, which come and go.
    if not (root / "dev/fuse").exists():
        yield from (("device " + each.name, describe(each)) for each in (root / "dev").iterdir())
    for name in ["etc/hosts", "etc/hostname", "etc/resolv.conf", "volumes", "var/run/secrets"]:
        yield from walk(root, name)


def may_use(facts, status):
    user = int(status["Uid"].split()[0])
    return user in [0, facts.st_uid] or facts.st_mode & 0o6 == 0o6


def walk(root, name):
    path = root / name
    if os.path.lexists(path):
        yield f"file /{name}", describe(path)
    if path.is_dir() and not path.is_symlink():
        for each in os.listdir(path):
            yield from walk(root, f"{name}/{each}")


def describe(path):
    facts = path.lstat()
    content = ""
    if stat.S_ISLNK(facts.st_mode):
        content = os.readlink(path)
    elif stat.S_ISREG(facts.st_mode):
        content = path.read_text(errors="replace")
    return f"{stat.filemode(facts.st_mode)} {facts.st_uid}:{facts.st_gid} {content}".rstrip(" ")
