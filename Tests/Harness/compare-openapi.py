#!/usr/bin/python3
"""Lists the differences between the API of a Kubernetes release and Martlet's, one on each line.

Usage: compare-openapi.py RELEASE OURS, two OpenAPI v2 documents. The exit status is 1 if they differ.

Martlet makes its document from the protos and the resource table, so the lines say what those lack. Of an alpha or beta
version that Martlet does not serve, only the name is listed.
"""

import json
import re
import sys

# The properties of a field that decide how it is decoded, patched and owned.
TRAITS = (
    "x-kubernetes-patch-strategy", "x-kubernetes-patch-merge-key", "x-kubernetes-list-type",
    "x-kubernetes-list-map-keys", "x-kubernetes-map-type",
)  # fmt: skip
METHODS = ("get", "post", "put", "patch", "delete")
# The protos need a message for a list that is the value of a map.
LISTS = (".ExtraValue", ".AttestationValue")
RESOURCE_PATH = re.compile(r"/(?:api|apis/(?P<group>[^/]+))/(?P<version>v[^/]+)/(?!watch/)(?P<rest>.+)")


def operations(document):
    """Returns the operations as {group and version: {"METHOD path": operation}}."""
    found = {}
    for path, item in document["paths"].items():
        # The paths below a proxy have no entries of their own in the resource table.
        if (match := RESOURCE_PATH.fullmatch(path)) and not path.endswith("/{path}"):
            version = "/".join(filter(None, (match["group"], match["version"])))
            for method in filter(item.__contains__, METHODS):
                parameters = item[method].get("parameters", []) + item.get("parameters", [])
                operation = {**item[method], "parameters": parameters}
                found.setdefault(version, {})[f"{method.upper()} {match['rest']}"] = operation
    return found


def query_parameters(operation, document):
    shared = document.get("parameters", {})
    parameters = (shared[name_of(entry)] if "$ref" in entry else entry for entry in operation["parameters"])
    return {parameter["name"] for parameter in parameters if parameter["in"] == "query"}


def name_of(reference):
    return reference["$ref"].rsplit("/", 1)[-1]


def reachable(start, definitions):
    """Returns the names of the definitions to which a value refers, also indirectly."""
    found, pending = set(), [start]
    while pending:
        value = pending.pop()
        if isinstance(value, dict):
            if isinstance(value.get("$ref"), str) and (name := name_of(value)) in definitions and name not in found:
                found.add(name)
                pending.append(definitions[name])
            pending += value.values()
        elif isinstance(value, list):
            pending += value
    return found


def short(name):
    """Leaves out the Go package of a definition: core.v1.Pod."""
    return ".".join(name.split(".")[-3:])


def type_of(field):
    if "$ref" in field:
        return "[]string" if name_of(field).endswith(LISTS) else short(name_of(field))
    if "items" in field:
        return f"[]{type_of(field['items'])}"
    if "additionalProperties" in field:
        return f"map[string]{type_of(field['additionalProperties'])}"
    return field.get("format", field.get("type", "any"))


def compare_fields(name, theirs, ours):
    their_fields, our_fields = theirs.get("properties", {}), ours.get("properties", {})
    for key in our_fields.keys() - their_fields.keys():
        yield f"extra field: {short(name)}.{key}"
    for key, field in their_fields.items():
        title = f"{short(name)}.{key}"
        if key not in our_fields:
            yield f"missing field: {title} {type_of(field)}"
            continue
        pairs = [("type", type_of(field), type_of(our_fields[key]))]
        pairs += [(trait, field.get(trait), our_fields[key].get(trait)) for trait in TRAITS]
        pairs += [("required", key in theirs.get("required", []), key in ours.get("required", []))]
        for trait, wanted, present in pairs:
            if wanted != present:
                yield f"changed field: {title} has {trait} {json.dumps(wanted)}, not {json.dumps(present)}"


def compare(release, ours):
    their_versions, our_versions = operations(release), operations(ours)
    compared, parameters = [], {}
    for version, wanted in their_versions.items():
        present = our_versions.get(version, {})
        if not present and re.search(r"(alpha|beta)\d+$", version):
            yield f"unserved version: {version}"
            continue
        compared.append(wanted)
        for title, operation in wanted.items():
            if title not in present:
                yield f"missing operation: {version} {title}"
                continue
            for name in query_parameters(operation, release) - query_parameters(present[title], ours):
                parameters.setdefault(name, []).append(f"{version} {title}")
        yield from (f"extra operation: {version} {title}" for title in present.keys() - wanted.keys())
    yield from (f"extra version: {version}" for version in our_versions.keys() - their_versions.keys())
    for name, titles in parameters.items():
        yield f"missing parameter: {name}, in {len(titles)} of the operations, such as {min(titles)}"
    for name in reachable(compared, release["definitions"]):
        if name in ours["definitions"]:
            yield from compare_fields(name, release["definitions"][name], ours["definitions"][name])
        else:
            yield f"missing type: {short(name)}"


def load(path):
    try:
        with open(path, encoding="utf-8") as file:
            document = json.load(file)
        if isinstance(document, dict) and document.get("swagger") == "2.0":
            return document
        problem = "it is not an OpenAPI v2 document"
    except (OSError, ValueError) as error:
        problem = error
    print(f"cannot read {path}: {problem}", file=sys.stderr)
    sys.exit(2)


def main():
    if len(sys.argv) != 3:
        print(__doc__, file=sys.stderr)
        sys.exit(2)
    lines = sorted(compare(load(sys.argv[1]), load(sys.argv[2])))
    for line in lines:
        print(line)
    sys.exit(1 if lines else 0)


if __name__ == "__main__":
    main()
