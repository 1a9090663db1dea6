"""Compares two observations, and leaves out the differences that are explained here.

A difference that users can notice is also listed in Sources/Guide.docc/Differences.md.
"""
import functools
import re

STATUS = r"status\.\w*[cC]ontainerStatuses\.[\w-]+"

# Patterns for the start of "STEP: KEY", which is then not compared.
IGNORED = [
    # Kubernetes 1.34 and containerd 1.6 do not report these yet.
    rf"\w+: {STATUS}\.user\.",
    r"\w+: status\.(allocatedResources|resources)",
    # crun and runc prepare a container's files in slightly different ways.
    r"\w+: \S+ sees device (core|null)$",
    r"\w+: \S+ sees mount /(proc/\S+|dev/console)$",
    r"\w+: \S+ sees file /(volumes|var/run/secrets(/kubernetes.io)?)$",
    # The top of a volume that is made from API objects is not writable for all. It is mounted read-only anyway.
    r"\w+: \S+ sees file /(volumes/(config|secret|downward|projected)|var/run/secrets/kubernetes.io/serviceaccount)$",
    # Whether these events occur depends on a race, in Kubernetes too.
    r"\w+: event Warning Unhealthy .*(connection refused|connection reset|probe errored|EOF)",
    r"\w+: event Warning FailedMount .*failed to sync \w+ cache",
    r"\w+: event .*combined from similar events",
    # Kubernetes forgets a container's earlier run when it removes that run from the runtime, at a time of its choice.
    rf"deletion: {STATUS}\.lastState",
    r"\w+: status\.initContainerStatuses\.s\d+-init\d\.lastState",
    r"\w+: log of s\d+-init\d&previous",
    # The logs of a deleted pod that only a finalizer keeps are gone on both nodes, which say so in different words.
    r"deletion: log of ",
]

# Patterns in keys and values, with their replacements.
REWORDED = [
    # Kubernetes 1.36, which Martlet follows, words these otherwise than earlier releases do.
    (r"Created container: \S+$", "Container created"),
    (r"Started container \S+$", "Container started"),
    (r"already present on machine and can be accessed by the pod", "already present on machine"),
    # The hidden directory of a volume's current files has a number instead of a time.
    (r"\.\.data\.\d+", "..TIME"),
    # crun adds a rule for the console that allows nothing more.
    (r"c 5:1 m \| ", ""),
    # An imported image has a repository digest only in Martlet.
    (r"^martlet.local/actor@sha256", "sha256"),
    # The two resolvers word a failure differently.
    (r"Temporary failure in name resolution", "no such host"),
]


@functools.lru_cache(100_000)
def is_ignored(step, key):
    return any(re.match(pattern, f"{step}: {key}") for pattern in IGNORED)


@functools.lru_cache(100_000)
def reword(text):
    for pattern, replacement in REWORDED:
        text = re.sub(pattern, replacement, text)
    return text


def explain(step, seen):
    return {reword(key): reword(value) for key, value in seen.items() if not is_ignored(step, key)}


def differences(lives, step, seen):
    """The keys whose value is that of none of Kubernetes' lives of the pod, each with a right value and the seen one."""
    seen, rights = explain(step, seen), [explain(step, life[step]) for life in lives]
    dropped = [key.split()[-1] for each in [seen, *rights] for key in each if key.startswith("events may be dropped")]
    # If a container runs on only one of the nodes, that is one difference, and not one for each thing that it sees.
    lonely = set(seen["running"].split()) ^ set(rights[0]["running"].split())
    uncertain = ("events may be dropped", *(f"event {kind} " for kind in dropped), *(f"{name} sees" for name in lonely))
    return {
        key: (rights[0].get(key), seen.get(key))
        for key in sorted(seen.keys() | rights[0].keys())
        if not key.startswith(uncertain) and all(right.get(key) != seen.get(key) for right in rights)
    }
