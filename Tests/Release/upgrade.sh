#!/bin/bash
# `make check NAME=upgrade`: takes three control planes and a worker from a former build to this one and back, one node at a
# time and under load. After each step, no object may be lost or changed, and no container restarted. All along, every
# node must serve an Ingress, keep one closed that asks for a password, and keep the settings of a file and of flags.
# Usage: upgrade.sh FORMER MARTLET. Each program has its shim beside it.
set -uo pipefail
# shellcheck source=functions.sh
. "$(dirname "$0")/functions.sh"
become_machine "$@"
former=$(realpath "$1") M=$(realpath "$2")
make_cluster_directory

chosen_settings() { sed -nE 's/ +#.*//; /^ *(labels|maxPods|featureGates|extraSANs|nodePortRange|logPath):/p'; }
# What users wrote into the objects, and which ReplicaSets, revisions, pods and containers exist.
state() {
    kubectl get -f $here/objects.yaml -f $here/custom-object.yaml -o json | jq -cS '.items[] | del(.status)
        | .metadata |= {name, uid, labels} | del(.. | nulls) | del(.. | select(. == {}))'
    kubectl get -n shop replicasets,controllerrevisions -o name
    kubectl get -n shop pods -o json | jq -c '.items[] | [.metadata.name, .metadata.uid, .metadata.deletionTimestamp,
        (.status | .phase, .podIP, (.initContainerStatuses + .containerStatuses | map(.containerID, .restartCount, .ready)))]'
    kubectl exec -n shop database-0 -- /bin/busybox cat /data/written
    kubectl get nodes -o json | jq -c '.items[] | [.metadata.labels.zone, .status.capacity.pods]'
    chosen_settings < <($program config show --data-dir $D/data)
    for node in node-{1..4}; do chosen_settings < <(at $node config show); done
}
is_unchanged() { diff $D/before <(state 2> $D/errors) || { cat $D/errors; false; }; }
# A new pod on every node shows that the controllers, the scheduler and the kubelets have taken up their work again.
everything_works() {
    kubectl -n default rollout restart daemonset witness && kubectl -n default rollout status daemonset witness --timeout 3m
}
# ask_ingresses: a line with the host, the status, the node and the time, for each of both Ingresses on each node.
ask_ingresses() {
    for site in open guarded; do
        curl -s -m 10 -H "Host: $site.example" -w "%{stderr}$site %{http_code} %{url} $EPOCHSECONDS\n" \
            'http://172.30.0.[11-14]/etc/hostname' > /dev/null
    done 2>&1
}
are_right_answers() { ! grep -vE '^(open 200|guarded 401) ' "$1"; }
# HAProxy has to restart when the two builds run it as different users. Then, and only then, a node may be silent once
# for at most three seconds.
proxy_users() { ps -o uid= -C haproxy | sort; }
without_restarts() {
    awk 'FILENAME == ARGV[1] { allowed["http://" $1 "/etc/hostname"]++; next }
        $2 != "000" { delete since[$3]; print; next }
        !($3 in since) { since[$3] = $4; allowed[$3]-- }
        allowed[$3] < 0 || $4 - since[$3] > 3' $D/restarts $D/answers
}
data_format() { $1 --version | grep -o 'data format [0-9]*'; }
ingresses_work() { ask_ingresses | are_right_answers -; }
# serves_step NODE: the last step's Ingress has no pods, which tells it from the default backend.
serves_step() { curl -s -m 10 -o /dev/null -w '%{http_code}' -H "Host: step-$steps" "$(address_of $1)" | grep 503; }
# restart_ingress NODE: the release notes' step for the way back to a build that runs HAProxy as another user.
restart_ingress() {
    local directory=$D/state/nodes/$1/ingress
    rm -f $directory/inner-*.sock
    pkill -f -- "haproxy .*$directory/"
}
step() {
    program=$1; shift
    for name; do
        local before=$(proxy_users)
        must at $name upgrade apply $program --timeout 3m
        if [ $program = $former ] && [ -s $D/restarts ]; then must restart_ingress $name; fi
        writes_go_on
        must until_true everything_works
        must kubectl create service clusterip "step-$((++steps))" --tcp 80
        # Until its configuration changes, a node may keep the HAProxy that the other build has started.
        must kubectl create ingress step-$steps --rule "step-$steps/*=step-$steps:80"
        must until_true serves_step $name
        must until_true is_unchanged
        [ "$(proxy_users)" = "$before" ] || address_of $name >> $D/restarts
        echo "$name runs $($program --version), and nothing has changed"
    done
}

cat > $D/config.yaml << END
apiVersion: martlet.io/v1
kind: ClusterConfiguration
node: {labels: {zone: attic}}
kubelet: {maxPods: 77}
apiServer: {extraSANs: [cluster.example, api.example]}
END
program=$former
must $former up $F --nodes 4 --control-planes 3 --config $D/config.yaml --feature-gates HPAScaleToZero=true \
    --kube-apiserver-arg service-node-port-range=20000-32767 --audit-log-path ''
M=$former import_image node-1 sleeper:1 0
must until_true kubectl apply -f $here/objects.yaml -f $here/custom-object.yaml
# A build without strict validation stores this CIDR, and the object must then be able to keep it.
kubectl -n shop patch networkpolicy web -p '{"spec": {"ingress": [{"from": [{"ipBlock": {"cidr": "192.0.2.5/24"}}]}]}}' \
    > $D/patched 2>&1 || must grep 'beyond the prefix length' $D/patched
must kubectl apply -f - <<< '---
{apiVersion: apps/v1, kind: DaemonSet, metadata: {name: witness}, spec: {selector: {matchLabels: {app: witness}},
  updateStrategy: {rollingUpdate: {maxUnavailable: 4}},
  template: {metadata: {labels: {app: witness}}, spec: {containers: [{name: c, image: "sleeper:1"}]}}}}'
must kubectl -n shop rollout status deployments,statefulsets,daemonsets --timeout 5m
must kubectl -n shop wait pods --all --for condition=Ready --timeout 5m
must kubectl -n shop exec database-0 -- /bin/busybox sh -c 'echo kept > /data/written'
state > $D/before || exit
must test "$(grep -c 'maxPods: 77' $D/before)" = 5
echo "The cluster has $(grep -c '^{' $D/before) objects under observation, and $(grep -c '^\[.*Running' $D/before) pods."

SERVER=https://172.30.0.2:6443 steps=0
must until_true ingresses_work
touch $D/restarts
begin_load
until [ -e $D/load.end ]; do ask_ingresses; sleep 0.2; done > $D/answers &
step $M node-{1..4}
# The way back to an earlier data format is refused. The release notes describe the one with the former program's command.
if [ "$(data_format $former)" != "$(data_format $M)" ]; then
    must grep 'would misread' <(at node-4 upgrade apply $former 2>&1)
    must grep 'would misread' <($M upgrade apply --all-nodes $former --data-dir $D/data 2>&1)
    must is_unchanged
    M=$former
fi
# That command refuses, too, in a program that names a lower data format.
way_back='was not tried, since the former program has a lower data format'
case $(data_format $former) in '' | "$(data_format $program)") step $former node-{4..1}; way_back=passed ;; esac
end_load > $D/verdict
echo "Of $(wc -l < $D/load.acknowledged) writes: $(cat $D/verdict)"
must grep -x 'lost 0, stale 0, unwatched 0, watched twice 0' $D/verdict
echo "The Ingresses answered:"; cut -d ' ' -f 1,2 $D/answers | sort | uniq -c
echo "HAProxy changed its user $(wc -l < $D/restarts) times."
must are_right_answers <(without_restarts)
must test -z "$(kubectl get services -A -o json | jq -r '.items[].spec.clusterIP' | grep -v None | sort | uniq -d)"
echo "The upgrade passed. The way back $way_back."
