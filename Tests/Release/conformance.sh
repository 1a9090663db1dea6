#!/bin/bash
# `make conformance`: runs Kubernetes' conformance suite on a new cluster of three nodes on this machine, prints the
# counts, and removes the cluster. The nodes use the machine's network, from which they pull the suite's images.
# Usage: conformance.sh MARTLET E2E, where ginkgo and kubectl of the same release are beside E2E or on the PATH.
#   FOCUS   a regular expression that selects other tests than those of conformance
#   JOBS    the number of tests that run at a time; those marked [Serial] always run alone
#   MIRROR  the URL of a registry that has the images
#   LOGS    the directory for the suite's output, its reports and the nodes' logs
set -euo pipefail
martlet=$(realpath -e "$1") e2e=$(realpath -e "$2") logs=$(realpath -m "${LOGS:-.build/conformance}")
PATH=$(dirname "$e2e"):$PATH:/usr/sbin:/sbin
for program in ginkgo kubectl; do
    command -v $program >/dev/null || { echo "put the release's $program beside $e2e" >&2; exit 2; }
done

directory=$(mktemp -d)
export KUBECONFIG=$directory/kubeconfig
cluster=(--data-dir "$directory/data" --state-dir "$directory/state" --kubeconfig "$KUBECONFIG")
finish() {
    for node in "$directory"/data/nodes/*; do
        "$martlet" logs --since 24h --data-dir "$node" > "$logs/${node##*/}.log" 2>&1 || true
    done
    "$martlet" reset --force --delete-volumes "${cluster[@]}" >/dev/null && rm -rf "$directory"
}
mkdir -p "$logs" "$directory/registries/_default" && rm -f "$logs/report.json"
trap finish EXIT
trap 'exit 130' INT TERM
[ -z "${MIRROR:-}" ] || echo "[host.\"$MIRROR\"]" > "$directory/registries/_default/hosts.toml"

"$martlet" up "${cluster[@]}" --nodes 3 --publish-address 127.0.0.1 --registry-config-path "$directory/registries"
echo "The suite's output goes to $logs/e2e.log."
status=0
ginkgo --procs "${JOBS:-8}" --timeout 6h --no-color --silence-skips --focus "${FOCUS:-\[Conformance\]}" \
    --output-dir "$logs" --json-report report.json "$e2e" -- \
    --kubeconfig "$KUBECONFIG" --provider skeleton --disable-log-dump > "$logs/e2e.log" 2>&1 || status=$?
[ -e "$logs/report.json" ] || { tail "$logs/e2e.log" >&2; exit 1; }

# A test that was selected and did not run fails the run.
jq -r -f "$(dirname "$0")/ginkgo-summary.jq" "$logs/report.json" | tee "$logs/summary"
[ $status = 0 ] && grep -qx '[1-9][0-9]* passed, 0 failed, 0 skipped' "$logs/summary"
