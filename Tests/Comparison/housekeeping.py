"""The controllers that run no workload, beside kube-controller-manager."""
import base64
import functools
import json
import re
import subprocess

from history import History, path_of
from stories import REQUEST_OF, UID_OF, Story

# The kinds that are looked at in the story of each topic.
OBSERVED = {
    "mirroring": ["EndpointSlice"], "garbage": ["ConfigMap"], "aggregation": ["ClusterRole"],
    "accounts": ["ServiceAccount", "Secret", "ConfigMap"], "volumes": ["Pod", "PersistentVolumeClaim"],
    "device_claims": ["Pod", "ResourceClaim"], "namespace_deletion": ["Namespace", "ConfigMap", "Secret", "Pod", "Service"],
    "taints": ["Node", "Pod"], "quotas": ["ResourceQuota"], "cron_jobs": ["CronJob", "Job"],
    "autoscalers": ["HorizontalPodAutoscaler", "ReplicationController"], "certificates": ["CertificateSigningRequest"],
    "pod_garbage": ["Node", "Pod"], "attachments": ["VolumeAttachment"], "replication": ["ReplicationController", "Pod"],
    "protection": ["PersistentVolume", "VolumeAttributesClass"], "service_ranges": ["ServiceCIDR"],
    "policies": ["ValidatingAdmissionPolicy"],
}
# Only the presence of these fields is compared.
VOLATILE = {"uid", "creationTimestamp", "deletionTimestamp", "lastTransitionTime", "timeAdded", "ca.crt", "token", "clusterIP",
            "clusterIPs", "kubernetes.io/service-account.uid", "lastUpdateTime", "lastScaleTime", "lastScheduleTime", "request",
            "batch.kubernetes.io/cronjob-scheduled-timestamp", "podCIDR", "podCIDRs", "lastPhaseTransitionTime",
            "controller-uid", "batch.kubernetes.io/controller-uid"}
# The number of writes is no matter, and the wording of a description is Martlet's own.
IGNORED = {"resourceVersion", "generation", "generateName", "managedFields", "kubernetes.io/description"}


def normalized(value):
    if isinstance(value, list):
        return [normalized(each) for each in value]
    if isinstance(value, dict):
        return {key: key in VOLATILE or normalized(each) for key, each in value.items() if key not in IGNORED}
    # Generated names end in five random characters, and those of a CronJob's Jobs in a time.
    return re.sub(r"^(s|w|p-[xy])-([a-z0-9]{5}|\d{8})$", r"\1-…", value) if isinstance(value, str) else value


def openssl(*arguments, given=None):
    return subprocess.run(["openssl", *arguments], input=given, capture_output=True, check=True).stdout


@functools.cache
def signing_request(text):
    """Makes a request for a subject, which a name for the extension subjectAltName may follow after a space."""
    subject, *names = text.split()
    extensions = [word for name in names for word in ["-addext", f"subjectAltName={name}"]]
    key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-noenc", "-keyout", "/dev/null"]
    return base64.b64encode(openssl("req", "-new", *key, "-subj", subject, *extensions)).decode()


@functools.cache
def described(certificate):
    """Returns the subject's parts and the extensions in one order, without the usage that Martlet gives every key."""
    extensions = "keyUsage,extendedKeyUsage,basicConstraints,subjectAltName"
    text = openssl("x509", "-noout", "-subject", "-ext", extensions, given=base64.b64decode(certificate)).decode()
    return sorted({part.strip() for part in re.split(r"subject=|[,\n]", text)} - {"", "Key Encipherment"})


def outline(kind, value):
    """Returns what is compared of an object."""
    if kind == "Pod":
        value["status"].get("resourceClaimStatuses", []).sort(key=lambda status: status["name"])
        value = {"metadata": value["metadata"], "status": value["status"]}
    if kind == "EndpointSlice":
        # The slices of a Service that has got a selector are compared in `controllers.py`.
        if "mirroring" not in value["metadata"]["labels"]["endpointslice.kubernetes.io/managed-by"]:
            return "not mirrored"
        value["endpoints"] = sorted(value["endpoints"] or [], key=lambda each: json.dumps(each, sort_keys=True))
        value["ports"] = sorted(value["ports"] or [], key=lambda port: port["name"])
    if kind == "ResourceClaim":
        # Only since 1.36 does a claim not block the deletion of its pod.
        value["metadata"]["ownerReferences"][0].pop("blockOwnerDeletion", None)
    if kind == "Node":
        # The taint that evicts from a node that is not ready comes at a limited rate.
        taints = [each for each in value["spec"].pop("taints", []) if each["effect"] != "NoExecute" or "not-ready" not in each["key"]]
        value = {"metadata": value["metadata"], "spec": value["spec"], "taints": sorted(taints, key=lambda taint: taint["key"])}
    if kind == "ValidatingAdmissionPolicy":
        # Kubernetes leaves out an empty `typeChecking` if there have been warnings before.
        value["status"].setdefault("typeChecking", {})
    if kind == "HorizontalPodAutoscaler":
        # Neither side has metrics, but only Martlet serves their API.
        for condition in value["status"].get("conditions", []):
            condition["message"] = condition["message"].split("for resource cpu")[0]
    if kind in ["CronJob", "HorizontalPodAutoscaler", "ValidatingAdmissionPolicy"]:
        value = value["status"]
    if kind == "Job":
        value = value["metadata"]
    if kind == "ReplicationController":
        value = {"replicas": value["spec"]["replicas"], "status": value["status"]}
    if kind == "CertificateSigningRequest":
        value = {**value["status"], "certificate": "certificate" in value["status"] and described(value["status"]["certificate"])}
    return json.dumps(normalized(value), sort_keys=True, ensure_ascii=False)


class Housekeeping(History):
    kinds = sorted({kind for kinds in OBSERVED.values() for kind in kinds})
    # Kubernetes collects the garbage among pods every 20 seconds.
    quiet_seconds = 24

    @classmethod
    def input_of(cls, seed):
        story = Story(seed)
        return {"topic": story.topic, "setup": story.setup, "steps": story.steps}

    def title(self, value, index):
        return f"step {index} of {value['topic']}, {json.dumps(['set up', *value['steps']][index])}"

    def outline(self, seed, kind, value):
        if kind == "VolumeAttachment" and not value["status"]["attached"]:
            # The test plays the driver's attacher.
            self.request("PATCH", path_of(kind, name=value["metadata"]["name"] + "/status"), {"status": {"attached": True}})
        return [outline(kind, value)] if kind in OBSERVED[self.inputs[seed]["topic"]] else []

    def set_up(self, seed, value):
        for step in value["setup"]:
            self.take(seed, value, step)

    def take(self, seed, value, step):
        method, kind, name, body = step

        def uid(match):
            status, text = self.request("GET", path_of(match[1], f"seed-{seed}", match[2]))
            return json.loads(text)["metadata"]["uid"] if status == 200 else "absent"

        text = re.sub(UID_OF + r"(\w+)/(\w+)", uid, json.dumps(body))
        text = re.sub(REQUEST_OF + '([^"]+)', lambda match: signing_request(match[1]), text)
        is_creation = method == "POST" and "/" not in name
        # A quota would count a creation that fails until its next periodic count.
        if is_creation and self.request("GET", path_of(kind, f"seed-{seed}", name)).status == 200:
            return
        self.request(method, path_of(kind, f"seed-{seed}", None if is_creation else name), json.loads(text))
