"""Compares two observations, and leaves out the differences that are explained here.

A difference that users can notice is also listed in Sources/Guide.docc/Differences.md.
"""
import functools
import re

STATUS = r"status\.\w*[cC]ontainerStatuses\.[\w-]+"
CONTAINER = r"[\w.]+\{([\w-]+)\}"

# Patterns for the start of "STEP: KEY", which is then not compared.
IGNORED = [
    # Kubernetes 1.34 and containerd 1.6 do not report these yet.
    rf"\w+: {STATUS}\.user\.",
    r"\w+: status\.(allocatedResources|resources)",
    r"\w+: status\.conditions\.PodReadyToStartContainers\.(reason|message)",
    # Since 1.37, a missing pull Secret is reported only when a pull has failed.
    r"\w+: event Warning FailedToRetrieveImagePullSecret",
    # crun and runc prepare a container's files in slightly different ways.
    r"\w+: \S+ sees device (core|null)$",
    r"\w+: \S+ sees mount /(proc/\S+|dev/console)$",
    r"\w+: \S+ sees file /(volumes|var/run/secrets(/kubernetes.io)?)$",
    # The top of a volume that is made from API objects is not writable for all. It is mounted read-only anyway.
    r"\w+: \S+ sees file /(volumes/(config|secret|downward|projected)|var/run/secrets/kubernetes.io/serviceaccount)$",
    # Whether these events occur depends on a race, in Kubernetes too.
    r"\w+: event Warning Unhealthy .*(connection refused|connection reset|probe errored|EOF)",
    r"\w+: event Warning Failed(Mount)? .*failed to sync \w+ cache",
    r"(deletion|release): event Warning (Unhealthy|FailedMount .* not registered)",
    r"\w+: event .*combined from similar events",
    # Kubernetes only logs that a volume cannot be unmounted.
    r"(deletion|release): event Warning FailedKillPod .*compare\.(sock|martlet)",
    # Either node may have removed an earlier run by then.
    rf"deletion: {STATUS}\.lastState",
    r"\w+: status\.initContainerStatuses\.s\d+-init\d\.lastState",
    r"\w+: log of s\d+-init\d&previous",
    # The logs of a deleted pod that only a finalizer keeps are gone on both nodes, which say so in different words.
    r"deletion: log of ",
]

# Signs in a life on Kubernetes, as patterns for the start of "STEP: KEY = VALUE", or of the scenario's title, which comes
# first. Each has a pattern for the start of "STEP: KEY", which is then not compared.
DOUBTS = [
    # Kubernetes forgets a container's earlier run when it removes that run from the runtime, at a time of its choice.
    (r"(\w+): (status\.\w+\.([\w-]+)\.lastState) = \{\}", r"\1: (\2|log of \3&previous)"),
    (r"(\w+: log of [\w-]+&previous)=true = 200 unable to retrieve container logs", r"\1"),
    # If it removes the last run of a deleted pod's container first, it reports the run before that as the last.
    (r"fault: (status\S+)\.restartCount = (\d+)$(?s:.*)\ndeletion: \1\.restartCount = (?!\2)",
     r"deletion: \1\.(restartCount|state)"),
    # A probe may meet a container that has just been killed, and have it killed again.
    (rf"(\w+): event Warning Unhealthy of {CONTAINER}: Liveness .*connection (refused|reset)",
     r"\1: event (Normal Killing|Warning FailedPreStopHook) of .*\2"),
    # While a container's next image cannot be pulled, Kubernetes also shows the back-off of its restarts in between.
    (rf"(\w+): event Warning Failed of {CONTAINER}: Failed to pull .*connection refused",
     r"\1: (event Warning BackOff of .*\2|status.*\2.state)"),
    # Kubernetes stops watching a ConfigMap or Secret that it has not read lately, which is soon at this sync frequency.
    # Without its API server, it then cannot restart the container, which Martlet does.
    (rf"recovery: event Warning Failed of {CONTAINER}: Error: failed to sync \w+ cache",
     r"fault: (running|.*\1)|.*: event Warning BackOff of .*\1"),
    # Kubernetes' next kubelet restarts no container of a pod whose volumes it cannot make again. Martlet's does.
    (r"seed .*((ConfigMap|Secret|ServiceAccount) is deleted|loses a key).*the kubelet restarts",
     r"fault|deletion|release: (event|journal)"),
    # Before 1.35, it also probes a running container's startup again, so that its liveness probe does not count.
    (r"seed .*liveness fails; the kubelet restarts(?s:.*)\nfault: event .* Startup probe failed",
     r"fault|deletion|release: (event|journal)"),
    # It also forgets the addresses of a pod that has ended, and acknowledges later changes to its spec.
    (r"seed .*the kubelet restarts(?s:.*)\nfault: status\.phase = (Failed|Succeeded)",
     r"(fault|deletion): status\.(podIP|.*observedGeneration)"),
    # A subPath that is created in a volume of API objects has the mode of that volume's top.
    (r"(\w+: \S+ sees file /volumes/(config|secret|downward|projected)/a) = d", r"\1$"),
    # containerd may blame an ephemeral container for a kill that the pod's memory limit has caused in another one.
    (r"(\w+: status\.ephemeralContainerStatuses\S+\.reason) = OOMKilled", r"\1"),
    # Kubernetes does not look at a pod's changes during the two minutes for which it waits for a volume.
    (rf"start: {STATUS}\.volumeMounts\.share\.", r"(change|fault): (status|event|log)"),
    # So it starts a pod whose deadline has passed in that time, which Martlet has failed by then.
    (rf"seed .*deadline passes(?s:.*)\nstart: {STATUS}\.volumeMounts\.share\.",
     r"recovery|deletion|release: (event|journal)"),
    # Kubernetes fails a pending pod that is deleted only once its volumes are unmounted, which needs their driver.
    (r"deletion: status\.phase = Pending", r"deletion: status"),
]

# The start of "STEP: KEY" for what depends on the kernel, the cgroup version, the cores and the files of the machine.
MACHINE_SPECIFIC = r"\w+: \S+ sees (limit|cgroup|mount|device|process (Cap|OOM)|variable CPU|file /etc/(hosts|resolv))"

# Patterns in keys and values, with their replacements.
REWORDED = [
    # Kubernetes 1.37, which Martlet follows, words these otherwise than earlier releases do.
    (r"Created container: \S+$", "Container created"),
    (r"Started container \S+$", "Container started"),
    (r"already present on machine and can be accessed by the pod", "already present on machine"),
    # The hidden directory of a volume's current files has a number instead of a time.
    (r"\.\.data\.\d+", "..TIME"),
    # A container whose image cannot be pulled shows the error and the back-off in turn.
    (r"trying and failing to pull image$", "image can't be pulled"),
    # If the container that fails its probe is the pod's last, Kubernetes stops the pod and does not say why.
    (r"Container (\S+) failed liveness probe$", r"Stopping container \1"),
    # Only runc names itself in its errors.
    (r"runc create failed: ", ""),
    # crun adds a rule for the console that allows nothing more.
    (r"c 5:1 m \| ", ""),
    # An imported image has a repository digest only in Martlet.
    (r"^martlet.local/actor@sha256", "sha256"),
    # The two resolvers word a failure differently.
    (r"Temporary failure in name resolution", "no such host"),
    # The runtimes describe a failed pull in their own words, which end with the same cause.
    (r"(failed to pull and unpack image|rpc error: code = Unavailable) .*?(dial tcp)", r"\2"),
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


class RightAnswers:
    """The lives that a pod has had on Kubernetes."""

    def __init__(self, title, lives, is_from_elsewhere):
        self.lives = [{step: explain(step, seen) for step, seen in life.items()} for life in lives]
        facts = (f"{step}: {key} = {value}" for life in lives for step in life for key, value in life[step].items())
        lines = "\n".join([title, *facts])
        self.doubts = {found.expand(keys) for sign, keys in DOUBTS for found in re.finditer(f"(?m)^{sign}", lines)}
        if is_from_elsewhere:
            self.doubts.add(MACHINE_SPECIFIC)

    def differences(self, step, seen):
        """The keys whose value is that of none of the lives, each with a right value and the seen one."""
        seen, rights = explain(step, seen), [life[step] for life in self.lives]
        dropped = {key.split()[-1] for each in [seen, *rights] for key in each if key.startswith("events may be dropped")}
        # If a container runs on only one of the nodes, that is one difference, and not one for each thing that it sees.
        lonely = set(seen["running"].split()) ^ set(rights[0]["running"].split())
        uncertain = ("events may be dropped", *(f"event {kind} " for kind in dropped), *(f"{name} sees" for name in lonely))
        return {
            key: (rights[0].get(key), seen.get(key))
            for key in sorted(seen.keys() | rights[0].keys())
            if all(right.get(key) != seen.get(key) for right in rights)
            and not key.startswith(uncertain)
            and not any(re.match(doubt, f"{step}: {key}") for doubt in self.doubts)
        }
