# shellcheck shell=bash
# Functions for the transcripts about named clusters, which keep their files and contexts in $D.
export MARTLET_CLUSTERS_DIR=$D KUBECONFIG=$D/home/config

# traces: lists what clusters can leave on the machine, apart from their common image cache.
traces() {
    pgrep --runstates D,R,S --list-name . | grep -E ' (martlet|slirp4netns|containerd-shim|haproxy|httpd)'
    find $D/martlet-clusters/{clusters,unfinished} -mindepth 1 -maxdepth 1
    ip -br link | grep -vE '^(lo|up0|up1|[a-z0-9]+@NONE)[ @]'
    nft list tables
    grep -F $D/martlet-clusters /proc/self/mountinfo
    grep -s martlet- $KUBECONFIG
    return 0
}

# column NAME NUMBER: prints a cell of `martlet cluster list`.
column() { martlet cluster list | awk -v name=$1 -v number=$2 '$1 == name { print $number; exit }'; }

# add_image_to NAME: gives a named cluster $IMAGE, whose pods end at once.
add_image_to() { busybox_image $IMAGE '{StopSignal: "SIGKILL"}' | quietly martlet image import --cluster $1 -; }

# get URL: prints the answer of a server on this machine.
get() { curl -sSf -m 5 --noproxy '*' "$@"; }
