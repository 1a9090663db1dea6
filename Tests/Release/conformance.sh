#!/bin/bash
# `make check NAME=conformance`: runs Kubernetes' conformance suite on a new cluster of three nodes on this machine,
# prints the counts, and removes the cluster. The nodes use the machine's network, from which they pull the suite's images.
# It fails on any failed test that expected-failures.txt does not name.
# Usage: conformance.sh MARTLET E2E, where ginkgo and kubectl of the same release are beside E2E or on the PATH.
#   FOCUS   a regular expression that selects other tests than those of conformance
#   SKIP    a regular expression for the tests to leave out
#   JOBS    the number of tests that run at a time; those marked [Serial] always run alone
#   MIRROR  the URL of a registry that has the images
#   LOGS    the directory for the suite's output, its reports and the nodes' logs
set -euo pipefail
martlet=$(realpath -e "$1") e2e=$(realpath -e "$2") logs=$(realpath -m "${LOGS:-.build/conformance}")
PATH=$(dirname "$e2e"):$PATH:/usr/sbin:/sbin
for program in ginkgo kubectl; do
    command -v $program >/dev/null || { echo "put the release's $program beside $e2e" >&2; exit 2; }
done

# The root of a pod's user namespace must be able to pass through the directory.
directory=$(mktemp -d) && chmod 711 "$directory"
export KUBECONFIG=$directory/kubeconfig
cluster=(--data-dir "$directory/data" --state-dir "$directory/state" --kubeconfig "$KUBECONFIG")
finish() {
    for node in "$directory"/data/nodes/*; do
        "$martlet" logs --since 24h --data-dir "$node" > "$logs/${node##*/}.log" 2>&1 || true
    done
    "$martlet" reset --force --delete-volumes "${cluster[@]}" >/dev/null && rm -rf "$directory"
    [ -z "${made_mount_point:-}" ] || rmdir /var/lib/kubelet
}
mkdir -p "$logs" "$directory/registries/_default" && rm -f "$logs/report.json"
trap finish EXIT
trap 'exit 130' INT TERM
[ -z "${MIRROR:-}" ] || echo "[host.\"$MIRROR\"]" > "$directory/registries/_default/hosts.toml"

"$martlet" up "${cluster[@]}" --nodes 3 --publish-address 127.0.0.1 --registry-config-path "$directory/registries"
# Tests beyond conformance look for the kubelet's files at their usual path. Each node has mounts of its own.
[ -d /var/lib/kubelet ] || { mkdir /var/lib/kubelet && made_mount_point=1; }
for node in "$directory"/data/nodes/*; do
    "$martlet" node exec "${node##*/}" --data-dir "$directory/data" -- mount --rbind "$node/kubelet" /var/lib/kubelet
done
echo "The suite's output goes to $logs/e2e.log."
ginkgo --procs "${JOBS:-8}" --timeout 6h --no-color --silence-skips --focus "${FOCUS:-\[Conformance\]}" \
    ${SKIP:+--skip "$SKIP"} --output-dir "$logs" --json-report report.json "$e2e" -- \
    --kubeconfig "$KUBECONFIG" --provider skeleton --disable-log-dump > "$logs/e2e.log" 2>&1 || true
[ -e "$logs/report.json" ] || { tail "$logs/e2e.log" >&2; exit 1; }

here=$(dirname "$0")
jq -r --rawfile expected "$here/expected-failures.txt" -f "$here/ginkgo-summary.jq" "$logs/report.json" | tee "$logs/summary"
# Every conformance test must run. Others skip themselves without a cloud provider or SSH, for example.
[ -n "${FOCUS:-}" ] || grep -q ' 0 failed, 0 skipped$' "$logs/summary"
# Ginkgo also fails a run that it has cut short, in which no test need have failed.
jq -e '.[0].SpecialSuiteFailureReasons | length == 0' "$logs/report.json" > /dev/null || { tail "$logs/e2e.log" >&2; exit 1; }
grep -qE '^[1-9][0-9]* passed, 0 failed|^0 passed, 0 failed, [0-9]+ failed as expected' "$logs/summary"
