#!/bin/bash
# Tries named clusters of root and of an ordinary user on a virtual Debian 13, which has systemd, cgroup v2, Docker and
# Podman: `make check NAME=vm-named`. Logs are left in .build/machines/named. With KEEP=1, the machine goes on running.
# Usage: named-clusters.sh MARTLET, which is the program of a release
# shellcheck disable=SC2317 # `check` calls the functions that it is given.
set -euo pipefail
here=$(dirname "$(realpath "$0")") program=$1
build=$(realpath -m "$here/../../.build/machines")
export BASE_IMAGE=$build/trixie MACHINES=$build/named
# shellcheck source=/dev/null
. "$here/../Harness/wait.sh" && . "$here/report.sh" && . "$here/conditions.sh" && . "$here/scenario.sh"

martlet() { $owner martlet "$@"; }
mctl() { $owner mctl "$@"; }
describe() {
    mctl get pods,events -A
    martlet cluster list
    martlet logs --cluster dev | tail -n 60
}

boots() {
    machine start && traces > "$MACHINES/traces" && machine copy "$here"/{scenario,greedy}.yaml &&
        as_root 'cat > program' < "$program" &&
        as_root 'chmod +x program && ./program install --no-start && install -D -t /files *.yaml && loginctl enable-linger ada'
}
# loads_from ENGINE: gives the cluster an image of the bundled busybox.
loads_from() {
    as_root 'mkdir -p /files/image/bin && cd /files/image && cp /var/lib/martlet-bundle/*/fallback/busybox bin &&
        chroot . /bin/busybox --install -s /bin && tar -cf ../image.tar .' &&
        $owner "$1" import /files/image.tar martlet.local/hello:1 &&
        prints "Loaded martlet.local/hello:1 from $1 into dev." martlet image load martlet.local/hello:1
}
runs_the_workload() { deploys_the_scenario && answers_inside && eventually prints hello as_root curl -sSm 20 localhost:30081; }
keeps_limits() { as_root systemctl daemon-reload && has_limits; }
outlives_the_machines_cluster() {
    as_root 'KUBECONFIG=own martlet up --detach && martlet reset --force' && prints hello fetch server
}
is_back_after_a_power_cut() {
    as_root sync && machine power-cut && machine start && martlet cluster start dev --wait 5m && answers_inside
}
is_copied() {
    martlet cluster stop dev && martlet cluster save dev && martlet cluster create copy --from dev --wait 5m && answers_inside
}
gets_a_second_node() { martlet node add --cluster copy && eventually prints hello fetch server; }
is_deleted() { martlet cluster delete dev copy && martlet cluster delete --saved dev; }
leaves_no_trace() {
    as_ada 'martlet cluster prune && rm -r .local/share/martlet-clusters' && as_root martlet uninstall &&
        traces | diff "$MACHINES/traces" -
}

machine stop
"$here/base-image.sh" trixie "$BASE_IMAGE"
rm -rf "$MACHINES"
mkdir -p "$MACHINES"
[ -n "${KEEP:-}" ] || trap 'machine stop' EXIT
owner=as_root
require "the machine boots, and Martlet installs" boots
for choice in root:docker ada:podman; do
    user=${choice%:*} engine=${choice#*:}
    owner=as_$user
    require "$user: a cluster is created" martlet cluster create dev --publish 30081
    require "$user: it loads an image from $engine" loads_from "$engine"
    require "$user: pods run, and answer at localhost" runs_the_workload
    check "$user: limits hold, also after systemd has reloaded" keeps_limits
    check "$user: martlet status finds nothing" eventually martlet status --cluster dev
    check "$user: a reset of the machine's own cluster leaves it alone" outlives_the_machines_cluster
    require "$user: it starts again after a power cut" is_back_after_a_power_cut
    require "$user: a copy has its volume" is_copied
    check "$user: the copy gets a second node" gets_a_second_node
    require "$user: the clusters are deleted" is_deleted
done
check "the removal of Martlet leaves no trace" leaves_no_trace
finish
