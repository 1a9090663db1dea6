# shellcheck shell=bash
# What the scripts with a cluster of `martlet up --nodes` share. They set $M, and run in namespaces of their own.
here=$(dirname "$0") D=$(mktemp -d)
F="--data-dir $D/data --state-dir $D/state --kubeconfig $D/kubeconfig"
export KUBECONFIG=$D/kubeconfig KUBECACHEDIR=$D/cache
# shellcheck source=../ClusterTests/Functions/local-cluster.sh
. "$here/../ClusterTests/Functions/local-cluster.sh"
until_true() { local end=$((SECONDS + 180)); until "$@" > $D/tried 2>&1; do ((SECONDS < end)) || return; sleep 0.5; done; }
must() { "$@" > $D/output 2>&1 || { echo "failed: $*"; tail -n 40 $D/output $D/tried; exit 1; }; }
trap '$M reset --force --delete-volumes $F >/dev/null; rm -rf $D $D.harness' EXIT
trap 'exit 130' INT TERM
ip link set lo up
