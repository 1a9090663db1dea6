"""Strategic merge beside kube-apiserver: a Deployment, and patches of it with directives in all places."""
import json
import random

from side import Subject

DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments"
PATCHES_PER_SEED = 6


class Map:
    """The shapes below make values of one part of a Deployment, and patches of them."""

    def __init__(self, required=(), **members):
        self.required, self.members = required, members

    def value(self, chance):
        names = [name for name in self.members if name in self.required or chance.random() < 0.6]
        return {name: self.members[name].value(chance) for name in names}

    def patch(self, chance):
        patch = {}
        for name in chance.sample(list(self.members), min(len(self.members), chance.choice([1, 1, 2]))):
            shape, choice = self.members[name], chance.random()
            if choice < 0.08:
                patch[name] = None
            elif choice < 0.12:
                patch[name] = {"$patch": "delete"}
            elif choice < 0.25:
                patch[name] = shape.value(chance)
            else:
                patch.update(shape.patch_of(name, chance))
        if chance.random() < 0.04:
            patch["$patch"] = chance.choice(["replace", "replace", "delete", "merge"])
        if chance.random() < 0.05:
            patch["$retainKeys"] = [name for name in self.members if name in patch or chance.random() < 0.8]
        return patch

    def patch_of(self, name, chance):
        return {name: self.patch(chance)}


class Path(Map):
    """An object that only leads to others."""

    def __init__(self, **members):
        super().__init__(required=members, **members)

    def patch(self, chance):
        name = chance.choice(list(self.members))
        return self.members[name].patch_of(name, chance)


class Choice:
    def __init__(self, *values):
        self.values = values

    def value(self, chance):
        return chance.choice(self.values)

    def patch_of(self, name, chance):
        return {name: self.value(chance)}


class Values(Choice):
    """A list of strings."""

    def value(self, chance):
        return chance.sample(self.values, chance.randint(0, len(self.values)))

    def patch_of(self, name, chance):
        values = self.value(chance)
        patch = {name: values} if chance.random() < 0.7 else {}
        if chance.random() < 0.4:
            # Go takes the members of a patch in random order, so none adds what another deletes.
            patch[f"$deleteFromPrimitiveList/{name}"] = [each for each in self.value(chance) if each not in values]
        if chance.random() < 0.3:
            patch[f"$setElementOrder/{name}"] = chance.choice([values, self.value(chance)])
        return patch


class Objects:
    """A list of objects that `key` tells apart. As with kubectl, a patch orders only a list that the API merges."""

    def __init__(self, key, keys, shape, least=0, is_merged=True):
        self.key, self.keys, self.shape, self.least, self.is_merged = key, keys, shape, least, is_merged

    def value(self, chance):
        keys = chance.sample(self.keys, chance.randint(self.least, len(self.keys) - 1))
        return [{self.key: key, **self.shape.value(chance)} for key in keys]

    def element(self, key, chance):
        choice = chance.random()
        if choice < 0.2:
            return {self.key: key, "$patch": "delete"}
        if choice < 0.22:
            return chance.choice([self.shape.value(chance), {"$patch": "delete"}, "text"])
        return {self.key: key, **(self.shape.patch(chance) if choice < 0.65 else self.shape.value(chance))}

    def patch_of(self, name, chance):
        keys = chance.sample(self.keys, chance.randint(1, min(3, len(self.keys))))
        elements = [self.element(key, chance) for key in keys + keys[:chance.random() < 0.1]]
        if chance.random() < 0.08:
            elements.insert(chance.randint(0, len(elements)), {"$patch": "replace"})
        if not self.is_merged:
            return {name: elements}
        patch = {name: elements} if chance.random() < 0.9 else {}
        if chance.random() < 0.45 or not patch:
            order = list(keys)
            for key in self.keys:
                if key not in keys and chance.random() < 0.6:
                    order.insert(chance.randint(0, len(order)), key)
            if chance.random() < 0.1:
                chance.shuffle(order)
            key = self.key if chance.random() < 0.95 else "other"
            patch[f"$setElementOrder/{name}"] = [{key: each} for each in order]
        return patch


TEXTS = Map(a=Choice("1", "2"), b=Choice("3"), c=Choice("4", ""))
CONTAINER = Map(
    ["image"], image=Choice("one", "two"), args=Values("-a", "-b", "-c"),
    env=Objects("name", ["A", "B", "C", "D", "E"], Map(value=Choice("1", "2"))),
    envFrom=Objects("prefix", ["A", "B", "C"], Map(["configMapRef"], configMapRef=Map(["name"], name=Choice("x", "y"))), is_merged=False),
    ports=Objects("containerPort", [53, 53, 80, 443, 8080], Map(protocol=Choice("TCP", "UDP"))),
    resources=Map(limits=Map(cpu=Choice("1", "2"), memory=Choice("1Gi"))),
    securityContext=Map(runAsUser=Choice(1, 2), capabilities=Map(add=Values("CHOWN", "KILL"))),
)
POD = Map(
    ["containers"], containers=Objects("name", ["a", "b", "c"], CONTAINER, least=1), nodeSelector=TEXTS,
    volumes=Objects("name", ["u", "v", "w", "x"], Map(emptyDir=Map(medium=Choice("Memory", "")))),
    tolerations=Objects("key", ["j", "k", "l"], Map(["operator"], operator=Choice("Exists")), is_merged=False),
    imagePullSecrets=Objects("name", ["p", "q", "r", "s"], Map()),
    securityContext=Map(runAsUser=Choice(1, 2), fsGroup=Choice(3)), affinity=Map(nodeAffinity=Map(), podAffinity=Map()),
)
DEPLOYMENT = Path(
    metadata=Map(annotations=TEXTS, finalizers=Values("x.test/a", "x.test/b", "x.test/c", "x.test/d")),
    spec=Path(template=Path(spec=POD)),
)
CONTAINERS = Path(spec=Path(template=Path(spec=Path(containers=POD.members["containers"]))))


def outline(status, text, warnings):
    if status == 0:
        return text
    value = json.loads(text)
    if status != 200:
        return f"{status} {json.dumps(value['message'], ensure_ascii=False)}"
    annotations = {key: each for key, each in value["metadata"].get("annotations", {}).items() if "/" not in key}
    facts = {"annotations": annotations, "finalizers": value["metadata"].get("finalizers"), **value["spec"]["template"]}
    return f"200 {json.dumps(facts, sort_keys=True)} {sorted(warnings)}"


class Patches(Subject):
    @classmethod
    def input_of(cls, seed):
        chance = random.Random(seed)
        deployment = DEPLOYMENT.value(chance)
        deployment["metadata"]["name"] = f"seed-{seed}"
        # A paused Deployment is left alone by its controller.
        deployment["spec"].update(replicas=0, paused=True, selector={"matchLabels": {"app": "a"}})
        deployment["spec"]["template"]["metadata"] = {"labels": {"app": "a"}}
        patches = [chance.choice([DEPLOYMENT, CONTAINERS]).patch(chance) for _ in range(PATCHES_PER_SEED)]
        return {"deployment": deployment, "patches": patches}

    def answers_to(self, deployment, patches):
        self.require("POST", DEPLOYMENTS, deployment)
        path = f"{DEPLOYMENTS}/{deployment['metadata']['name']}?dryRun=All"
        found = {}
        for patch in patches:
            response = self.request("PATCH", path, patch)
            found[json.dumps(patch)] = outline(*response, self.headers.get_all("Warning", []))
        return found

    def answers(self, inputs):
        return {seed: self.answers_to(**value) for seed, value in inputs.items()}
