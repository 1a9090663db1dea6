#!/bin/bash
# kubectl 1.34.3: a list has the init containers `a` and `old`, and after them `added`, which someone else has put there. The
# strategic merge patch below has the form that `kubectl apply` sends, and puts a new `b` before `a`. If it only does that,
# `added` stays last. If it also deletes `old`, `added` comes first, and so runs before the two that it used to follow.
#
# Output seen:
#     adding: b a old added
#     adding and deleting: added b a
set -euo pipefail
directory=$(mktemp -d)
trap 'rm -rf "$directory"' EXIT
cd "$directory"
micromamba create --quiet --yes --prefix "$directory/client" --channel conda-forge kubernetes-client=1.34.3 >/dev/null
cat > pod.yaml <<'YAML'
apiVersion: v1
kind: Pod
metadata: {name: example}
spec:
  initContainers: [{name: a, image: i}, {name: old, image: i}, {name: added, image: i}]
  containers: [{name: main, image: i}]
YAML
# patch ORDER CHANGES. With --local nothing is asked of a server.
patch() {
    client/bin/kubectl patch --local --filename pod.yaml --output jsonpath='{.spec.initContainers[*].name}' \
        --patch "--- {spec: {\$setElementOrder/initContainers: [$1], initContainers: [$2]}}"
}
seen="adding: $(patch '{name: b}, {name: a}, {name: old}' '{name: b, image: i}')
adding and deleting: $(patch '{name: b}, {name: a}' "{name: b, image: i}, {name: old, \$patch: delete}")"
echo "$seen"
[ "$seen" = "adding: b a old added
adding and deleting: added b a" ]
