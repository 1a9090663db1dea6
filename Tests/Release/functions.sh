# shellcheck shell=bash
# What the checks share that run as the first process of a machine of namespaces.
export PATH=$PATH:/usr/sbin:/sbin
here=$(dirname "$0")
# shellcheck source=../Harness/namespaces.sh
. "$here/../Harness/namespaces.sh"
# shellcheck source=../ClusterTests/Functions/local-cluster.sh
. "$here/../ClusterTests/Functions/local-cluster.sh"
: "${PATIENCE:=180}"
POLL_SECONDS=0.5

# Sets D to a new directory, and F to the flags of a cluster in it. When the script ends, the program $M removes both.
make_cluster_directory() {
    D=$(mktemp -d) || exit
    F="--data-dir $D/data --state-dir $D/state --kubeconfig $D/kubeconfig" TRIES_LOG=$D/tried.log
    export KUBECONFIG=$D/kubeconfig KUBECACHEDIR=$D/cache
    trap '$M reset --force --delete-volumes $F >/dev/null; rm -rf $D $D.harness' EXIT
    trap 'exit 130' INT TERM
}

# Sets D to a new directory for named clusters. When the script ends, the program $M removes them with it.
make_named_clusters_directory() {
    D=$(mktemp -d) && mkdir $D.harness || exit
    TRIES_LOG=$D/tried.log
    export MARTLET_CLUSTERS_DIR=$D/clusters KUBECACHEDIR=$D/cache
    trap 'delete_named_clusters &> /dev/null; rm -rf $D $D.harness' EXIT
}
delete_named_clusters() { $M cluster list | awk 'NR > 1 { print $1 }' | xargs -rn 1 $M cluster delete --force; }

must() { "$@" > $D/output 2>&1 || { echo "failed: $*"; tail -n 40 $D/output $TRIES_LOG; exit 1; }; }
