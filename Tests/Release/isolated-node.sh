# shellcheck shell=bash
# Moves a script into namespaces of its own, with the address 192.0.2.1. It sets M to the program, D to a temporary
# directory, and F to the flags of a node there.
set -euo pipefail
export PATH=$PATH:/usr/sbin:/sbin
[ $$ = 1 ] || exec unshare --mount --net --pid --uts --ipc --fork --mount-proc --kill-child bash "$0" "$@"

M=$(realpath "$1") D=$(mktemp -d /tmp/martlet-XXXXXX)
F="--data-dir $D/data --state-dir $D/state --kubeconfig $D/kubeconfig"
export KUBECONFIG=$D/kubeconfig
trap '$M reset --force $F >/dev/null; rm -rf $D' EXIT
ip -batch - <<END
link set lo up
link add up0 type veth peer name up1
address add 192.0.2.1/24 dev up0
link set up0 up
link set up1 up
route add default via 192.0.2.2
END
