# shellcheck shell=bash
configure() {
    { echo 'apiVersion: martlet.io/v1'; echo 'kind: ClusterConfiguration'; cat; } > ${1:-$D/config.yaml}
}
martlet() { timeout 150 $M "$@" 2>&1 | sed -E "s,$D,,g; s/ \(process [0-9]+\)//"; }
restart() {
    $M stop --data-dir $D/data >/dev/null
    martlet up --detach --data-dir $D/data "$@" | grep -E '^Error'
}
marks() {
    k get nodes -o json | jq -r '.items[] | [.metadata.labels.zone, .status.capacity.pods,
        (.spec.taints[]? | select(.effect == "PreferNoSchedule").key)] | join(" ")'
}
