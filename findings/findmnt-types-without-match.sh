#!/bin/bash
# findmnt of util-linux 2.38.1 exits with 0 when --types matches nothing, as long as it prints a tree, which is its default.
# With --list, or with a --source that matches nothing, it exits with 1. So `if findmnt --types nfs` is always true, and a
# check that no NFS mount is left can never pass.
#
# Output seen:
#     --types nfs: 0
#     --list --types nfs: 1
#     --source /dev/absent: 1
set -euo pipefail
directory=$(mktemp -d)
trap 'rm -rf "$directory"' EXIT
cd "$directory"
apt-get download -qq util-linux=2.38.1-5+deb12u3 2> /dev/null
dpkg-deb --extract util-linux_*.deb .
printf '%s\n' '1 0 8:1 / / rw - ext4 /dev/sda1 rw' '2 1 0:5 / /run rw - tmpfs none rw' > mountinfo
ask() {
    local status=0
    bin/findmnt --kernel --tab-file mountinfo "$@" || status=$?
    echo "$*: $status"
}
seen=$(ask --types nfs && ask --list --types nfs && ask --source /dev/absent)
echo "$seen"
[ "$seen" = '--types nfs: 0
--list --types nfs: 1
--source /dev/absent: 1' ]
