#!/bin/bash
# `make check NAME=small-machine`: runs real CRDs, 20 Helm releases and 30 pods in the memory of a machine with 256 MB.
# Usage: small-machine.sh MARTLET CRD-DIRECTORY, as root, with helm, kubectl and clang on the PATH.
#
# CRD-DIRECTORY has the CRDs, at any depth, of cert-manager (deploy/crds in its repository), Argo CD (manifests/crds),
# kube-prometheus (manifests/setup) and the Gateway API (config/crd/standard).
#
# The node and its pods share one memory cgroup, and the clients stay outside. MARTLET must be linked dynamically, as
# `make release` does it. The kubelet still sees the host's free memory, so only a real machine can show an eviction.
#   MEMORY   the MiB that the kernel of such a machine manages, to which Martlet fits its defaults
#   LIMIT    the MiB that are left of those beside the kernel's own allocations and the system's services
#   ON_NODE  a command like `ssh root@HOST`, to use the new cluster of a real machine instead. KUBECONFIG must lead to
#            that cluster, which keeps the workload, and MARTLET is the program's name there.
# shellcheck disable=SC2317 # `must` and `until_true` call the functions that they are given.
set -uo pipefail
# shellcheck source=functions.sh
. "$(dirname "$0")/functions.sh"
[ $# = 2 ] || { echo "usage: small-machine.sh MARTLET CRD-DIRECTORY" >&2; exit 2; }
hash helm kubectl || exit 2
program=$1 crds=$2 given_kubeconfig=${KUBECONFIG:-}
: "${MEMORY:=210}" "${LIMIT:=170}" "${ON_NODE:=}"
RELEASES=20 PODS=30 REST_SECONDS=75
hierarchy=/sys/fs/cgroup
[ -e $hierarchy/cgroup.controllers ] || hierarchy+=/memory

make_cgroup() {
    # With cgroup v2 there is no such line. There, a cgroup with processes could not hand its controllers on anyway.
    local parent=$hierarchy$(sed -n 's/^[0-9]*:memory://p' /proc/self/cgroup)
    [ -d $parent ] || parent=$hierarchy
    export CGROUP=$parent/martlet-small-$$
    mkdir $CGROUP $CGROUP/node || return
    trap 'find $CGROUP -type d -delete' EXIT
    if [ -e $CGROUP/cgroup.controllers ]; then
        echo ${LIMIT}M > $CGROUP/memory.max && { [ ! -e $CGROUP/memory.swap.max ] || echo 0 > $CGROUP/memory.swap.max; }
    else
        echo ${LIMIT}M > $CGROUP/memory.limit_in_bytes && echo 0 > $CGROUP/memory.swappiness
    fi
}
if [ -z "$ON_NODE" ] && [ $$ != 1 ]; then
    make_cgroup && (become_machine "$@")
    exit
fi
make_cluster_directory

# The node

start_in_cgroup() {
    M=$D/bin/martlet data=$D/data
    F="--data-dir $data --state-dir /run/${D##*/} --kubeconfig $KUBECONFIG"
    must install -D -t $D/bin "$program" "$(dirname "$program")/containerd-shim-martlet-v1"
    # A page of a file counts for the cgroup that reads it first, so these copies must leave the page cache.
    for file in "$D"/bin/*; do must dd of=$file oflag=nocache conv=notrunc,fdatasync count=0; done
    must clang -shared -fPIC -DMEBIBYTES=$MEMORY -o $D/memory.so $here/small-machine.c
    must ip link set lo up
    must add_uplink
    must mount -t tmpfs -o mode=755 none /run
    # The pods' cgroups are then made in this one.
    must make_root_cgroup $hierarchy $CGROUP
    must martlet up --detach $F
}
use_real_machine() {
    M=$program data=/var/lib/martlet F='' KUBECONFIG=$given_kubeconfig MEMORY=256
    trap 'rm -rf $D $D.harness' EXIT
    must test -n "$KUBECONFIG"
}
martlet() (
    [ -z "$ON_NODE" ] || exec $ON_NODE $M "$@"
    echo 0 > $hierarchy/node/cgroup.procs && LD_PRELOAD=$D/memory.so exec $M "$@"
)
node_shell() { ${ON_NODE:-sh -c} "$1"; }
import_busybox() {
    local archive=/tmp/${D##*/}.tar
    mkdir $D.harness && busybox_image busybox:1 '{StopSignal: "SIGKILL"}' | node_shell "cat > $archive" &&
        martlet image import --data-dir $data $archive && node_shell "rm $archive"
}

anonymous_mebibytes() {
    if [ -n "$ON_NODE" ]; then
        node_shell 'cat /proc/meminfo' | awk '$1 == "AnonPages:" { print int($2 / 1024) }'
    else
        awk '$1 == "anon" || $1 == "total_rss" { print int($2 / 1048576) }' $hierarchy/memory.stat
    fi
}
# The kernel records no peak of anonymous memory. The loop ends when the directory is removed.
sample_memory() {
    local pause=0.1
    [ -z "$ON_NODE" ] || pause=2
    while [ -d $D ]; do anonymous_mebibytes; sleep $pause; done >> $D/samples &
}
# This counts for the whole machine, since cgroup v1 forgets a kill together with the cgroup of its victim.
oom_kills() { node_shell 'grep -w oom_kill /proc/vmstat'; }

# The workload

install_definitions() {
    kubectl apply --server-side --recursive -f "$crds" &&
        kubectl wait crds --all --for condition=Established --timeout 3m &&
        until_true kubectl apply -f $here/small-machine.yaml
}
make_chart() {
    mkdir -p $D/chart/templates
    echo '{apiVersion: v2, name: web, version: 1.0.0}' > $D/chart/Chart.yaml
    # Helm keeps the whole chart in the Secret of each revision. This stands for the compressed files of a real one.
    head -c 30000 /dev/urandom > $D/chart/ballast
    cat > $D/chart/templates/web.yaml << 'END'
apiVersion: v1
kind: ConfigMap
metadata: {name: "{{ .Release.Name }}"}
data: {index.html: "revision {{ .Release.Revision }}\n"}
---
apiVersion: v1
kind: Service
metadata: {name: "{{ .Release.Name }}"}
spec: {selector: {app: "{{ .Release.Name }}"}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: "{{ .Release.Name }}"}
spec:
  replicas: {{ .Values.replicas }}
  selector: {matchLabels: {app: "{{ .Release.Name }}"}}
  template:
    metadata: {labels: {app: "{{ .Release.Name }}", revision: "{{ .Release.Revision }}"}}
    spec:
      containers:
      - name: web
        image: busybox:1
        command: [httpd, -f, -h, /www]
        readinessProbe: {httpGet: {port: 80}}
        volumeMounts: [{name: pages, mountPath: /www}]
      volumes: [{name: pages, configMap: {name: "{{ .Release.Name }}"}}]
END
}
# deploy install|upgrade REVISION
deploy() {
    local number replicas
    for ((number = 0; number < RELEASES; number++)); do
        replicas=$((number < PODS - RELEASES ? 2 : 1))
        helm $1 web-$number $D/chart --set replicas=$replicas --wait || return
    done
    until_true pods_serve $2
}
restart() { martlet stop --all $F && martlet up --detach $F && until_true pods_serve 2; }
rest() {
    sleep $REST_SECONDS
    pods_serve 2 && kubectl get -f $here/small-machine.yaml && [ $(helm list --deployed --short | wc -l) = $RELEASES ]
}

# The checks

has_small_capacity() {
    local capacity=$(kubectl get nodes -o 'jsonpath={..capacity.memory}')
    echo "The node reports $capacity of memory."
    [ "$(numfmt --from auto "$capacity")" -le $((MEMORY << 20)) ]
}
# pods_serve REVISION: asks each pod too, since after a restart its status may be an old one.
pods_serve() {
    local addresses=$(kubectl get pods -o 'jsonpath={.items[*].status.podIP}')
    kubectl get nodes,pods -o json | jq -e --argjson pods $PODS '.items | length == 1 + $pods and
        all(any(.status.conditions[]?; .type == "Ready" and .status == "True"))' &&
        [ $(node_shell "curl -sS -m 5 --fail-early --noproxy '*' $addresses" | grep -cx "revision $1") = $PODS ]
}
is_unharmed() {
    [ "$(oom_kills)" = "$former_oom_kills" ] || { echo "A process was killed for lack of memory."; return 1; }
    node_shell "! grep -s -m 10 . $data/crashes/*.txt" && kubectl get events --all-namespaces > $D/events &&
        ! grep -E 'Evicted|NodeHasInsufficientMemory|BackOff' $D/events
}
# step NAME COMMAND: runs the command, and prints the memory even if that has failed.
step() {
    local began=$SECONDS first=$(($(wc -l < $D/samples) + 1)) failed=0
    "${@:2}" > $D/step 2>&1 || failed=1
    local now=$(anonymous_mebibytes | tee -a $D/samples)
    local peak=$(tail -n +$first $D/samples | sort -n | tail -n 1)
    echo "$1: $((SECONDS - began)) s, with a peak of $peak MiB and $now MiB at the end"
    is_unharmed && ((!failed)) && return
    tail -n 20 $D/step $TRIES_LOG
    kubectl get nodes,pods --request-timeout 20s
    martlet logs --data-dir $data | tail -n 30
    echo "FAIL: $1"
    exit 1
}

if [ -n "$ON_NODE" ]; then use_real_machine; else start_in_cgroup; fi
former_oom_kills=$(oom_kills) || exit
must until_true kubectl wait nodes --all --for condition=Ready
must has_small_capacity
make_chart
touch $D/samples
sample_memory
step 'the image' import_busybox
step 'the CRDs and their objects' install_definitions
step "$RELEASES releases with $PODS pods" deploy install 1
step 'their upgrade' deploy upgrade 2
step 'the rest after the upgrade' rest
resting=$(anonymous_mebibytes)
step 'the restart' restart
step 'the rest after the restart' rest
echo "Anonymous memory peaked at $(sort -n $D/samples | tail -n 1) MiB." \
    "It rested at $resting MiB before the restart, and at $(anonymous_mebibytes) MiB after it."
echo PASS
