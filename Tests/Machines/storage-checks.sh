#!/bin/bash
# The checks that storage.sh runs inside a machine. Usage: storage-checks.sh FUNCTION [ARGUMENT...]
# shellcheck disable=SC2317 # The last line calls the functions.
set -euo pipefail
export DEBIAN_FRONTEND=noninteractive KUBECONFIG=/etc/martlet/admin.kubeconfig
# shellcheck source=/dev/null
. ./wait.sh
# shellcheck source=/dev/null
. ./conditions.sh
# Emulated machines take many minutes to start these drivers.
export PATIENCE=900
out_of_service=node.kubernetes.io/out-of-service=nodeshutdown:NoExecute

apt_install() { apt-get install -y -q --no-install-recommends "$@"; }
sql() { mctl exec database-0 -- psql -h localhost -Atc "$1"; }
is_registered() { prints 2 grep -c "$1" <(mctl get csinodes -o jsonpath='{range .items[*]}{..drivers}{"\n"}{end}'); }
check_says() { grep -F "$2" <<< "$(martlet check --storage "$1" 2>&1 | tee /dev/stderr)"; }
has_no_volume() { eventually not grep kubernetes.io/csi /proc/mounts; }

installs() { chmod +x "$1" && "./$1" install --no-start && martlet image import - < /dev/vdb; }
initializes() { martlet init --node-ip 192.168.77.1; }

prepares_for_nfs() {
    check_says nfs '✓ csi-driver-nfs'
    [ "$(hostname)" = one ] || return 0
    apt_install nfs-kernel-server
    install -d /srv/export
    echo '/srv/export 192.168.77.0/24(rw,no_subtree_check,no_root_squash)' > /etc/exports
    systemctl restart nfs-server
}

runs_nfs() {
    mctl apply -f nfs.yaml -f - << END
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: nfs}
provisioner: nfs.csi.k8s.io
parameters: {server: 192.168.77.1, share: /srv/export}
mountOptions: [nfsvers=4.1]
END
    eventually is_registered nfs.csi.k8s.io
}

prepares_for_longhorn() {
    check_says longhorn 'Longhorn needs the program iscsiadm'
    apt_install open-iscsi nfs-common
    systemctl enable --now iscsid
    check_says longhorn '✓ Longhorn'
}

runs_longhorn() {
    sed 's/numberOfReplicas: "3"/numberOfReplicas: "2"/' longhorn.yaml | mctl apply -f -
    eventually is_registered driver.longhorn.io
}

# Usage: writes_rows STORAGE_CLASS
writes_rows() {
    sed "s/CLASS/$1/" database.yaml | mctl apply -f -
    eventually sql 'select 1'
    sql 'create table orders as select generate_series(1, 10000) as id'
    has_the_rows_on two
    # The other node has no replica before the volume is healthy.
    [ "$1" != longhorn ] || eventually prints healthy mctl get volumes.longhorn.io -A -o jsonpath='{..robustness}'
}

has_the_rows_on() {
    eventually prints "$1" mctl get pod database-0 -o jsonpath='{.spec.nodeName}'
    eventually prints 50005000 sql 'select sum(id) from orders'
}

releases_the_worker() {
    eventually prints Unknown mctl get node two -o jsonpath='{.status.conditions[?(@.type=="Ready")].status}'
    mctl taint node two $out_of_service
}

takes_the_worker_back() {
    mctl taint node two $out_of_service-
    mctl wait node/two --for condition=Ready --timeout 5m
    has_the_rows_on one
}

removes_the_database() {
    mctl delete statefulset/database pvc/data-database-0
    eventually prints '' mctl get pv,volumeattachments -o name
}

"$@"
