# shellcheck shell=bash
# The beginning of every example's run.sh. It enters the example's folder and creates its namespace, or with --remove
# deletes the example from the cluster. These variables can be set:
#   CONTEXT        the name of the current context, if it is not Martlet's
#   PROGRAMS       the folder of the built programs (.build/make/debug)
#   MARTLET        the program martlet, if it is not in that folder
#   MARTLET_FLAGS  flags for martlet, such as --data-dir
set -euo pipefail
PROGRAMS=$(realpath -m "${PROGRAMS:-$(dirname "$0")/../../../.build/make/debug}")
cd "$(dirname "$0")"
NAMESPACE=example$(basename "$PWD" | sed 's/[[:upper:]]/-\L&/g')
# After make release, make up builds only the optimized programs.
MARTLET=${MARTLET:-$(PATH=$PROGRAMS:${PROGRAMS%/*}/release:$PATH type -P martlet || echo martlet)}
CLIENT=$(type -P kubectl || echo "${MARTLET%martlet}mctl")

kubectl() { "$CLIENT" --namespace "$NAMESPACE" "$@"; }

martlet() {
    local flags
    read -ra flags <<< "${MARTLET_FLAGS:-}"
    if [ $UID = 0 ]; then "$MARTLET" "$@" "${flags[@]}"; else sudo "$MARTLET" "$@" "${flags[@]}"; fi
}

fail() { echo "$*" >&2; exit 1; }

say() { printf '\n# %s\n' "$*"; }

# Prints a command as one would type it.
prompt() {
    local word line='$'
    for word; do
        if [[ $word =~ ^[[:alnum:]_./:=,@-]+$ ]]; then line+=" $word"; else line+=" ${word@Q}"; fi
    done
    echo "$line"
}

show() { prompt "$@"; "$@"; }

# Repeats a command until it succeeds, and prints its last output.
eventually() {
    local output deadline=$((SECONDS + 300))
    until output=$("$@" 2>&1); do
        [ $SECONDS -lt $deadline ] || fail "$output"$'\n'"This did not succeed in five minutes: $*"
        sleep 1
    done
    [ -z "$output" ] || echo "$output"
}

# prints TEXT COMMAND: runs a command, and succeeds if its output contains the text.
prints() {
    local output
    output=$("${@:2}" 2>&1) || true
    echo "$output"
    [[ $output = *"$1"* ]]
}

# show_until TEXT COMMAND: shows a command with its first output that contains the text.
show_until() { prompt "${@:2}"; eventually prints "$@"; }

# Applies the example's manifests, and waits for the workloads that are named. The files in programs/ stand in for images:
# the pods mount them from a ConfigMap.
deploy() {
    local file files=() workload
    for file in programs/*; do files+=(--from-file "$(basename "$file" .sh)=$file"); done
    kubectl create configmap programs "${files[@]}" --dry-run=client --output yaml | kubectl apply -f - >/dev/null
    # A Job runs only once, so those of an earlier run have to go.
    kubectl delete jobs --all >/dev/null
    show kubectl apply -f .
    for workload; do
        kubectl rollout status "$workload" --timeout 5m >/dev/null ||
            fail "$workload is not ready. For the reason, run: mctl why --namespace $NAMESPACE $workload"
    done
}

# import_image NAME:TAG PROGRAM: makes an image of a program and its shared libraries, as docker save would write it,
# and imports it.
import_image() (
    scratch=$(mktemp -d)
    trap 'rm -rf "$scratch"' EXIT
    umask 022
    install -D "$2" "$scratch/root/bin/${2##*/}"
    ldd "$2" | grep -o '/[^ ]*' | xargs cp --dereference --parents -t "$scratch/root"
    cd "$scratch"
    tar --owner 0 --group 0 --mtime @0 --sort name -C root -cf layer.tar .
    cat > config.json <<END
{"os": "linux", "architecture": "$(dpkg --print-architecture)",
 "config": {"Entrypoint": ["/bin/${2##*/}"], "User": "65532:65532"},
 "rootfs": {"type": "layers", "diff_ids": ["sha256:$(sha256sum layer.tar | cut -c 1-64)"]}}
END
    echo "[{\"Config\": \"config.json\", \"RepoTags\": [\"$1\"], \"Layers\": [\"layer.tar\"]}]" > manifest.json
    tar -cf image.tar manifest.json config.json layer.tar
    show martlet image import "$scratch/image.tar"
)

# An example must not end up in a production cluster by accident.
context=$("$CLIENT" config current-context 2>/dev/null) || fail "There is no cluster. Start one with make up."
[[ $context = martlet-local || $context = *@martlet || $context = "${CONTEXT:-}" ]] ||
    fail "The current context is $context, not martlet-local. Switch to that, or add CONTEXT=$context."

if [ "${1:-}" = --remove ]; then
    # The custom resources go first, while their operator is still there to remove its finalizers.
    for kinds in customresourcedefinitions clusterrolebindings,clusterroles; do
        "$CLIENT" delete $kinds --selector "martlet.io/example=$NAMESPACE" >/dev/null
    done
    exec "$CLIENT" delete namespace "$NAMESPACE" --ignore-not-found
fi
kubectl get namespace "$NAMESPACE" >/dev/null 2>&1 || kubectl create namespace "$NAMESPACE" >/dev/null
echo "# All commands run in the namespace $NAMESPACE. To remove it: make example NAME=${PWD##*/} REMOVE=1"
