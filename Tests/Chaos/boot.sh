#!/bin/bash
# The first process of a machine. It runs in new namespaces, gives them the files of a machine of its own, and says so.
#
# Usage: boot.sh NAME DIRECTORY [MOUNT_POINT CGROUP]...
#
# DIRECTORY has the machine's system disk and its programs. Each CGROUP becomes the root of its hierarchy.
set -euo pipefail
name=$1 own=$2 disk=$2/system/files
shift 2
# shellcheck source=../Harness/namespaces.sh
. "${0%/*}/../Harness/namespaces.sh"
cd /
hostname "$name"
ip link set lo up

while [ $# -gt 0 ]; do
    make_root_cgroup "$1" "$2" || exit
    shift 2
done

mkdir -p "$disk"/{etc,etc.work,opt,opt.work,root,var/{backups,lib,log,tmp}}
ln -sfn /run "$disk/var/run"
for directory in etc opt; do
    mount -t overlay -o "lowerdir=/$directory,upperdir=$disk/$directory,workdir=$disk/$directory.work" none /$directory
done
# A debug build needs the toolchain's libraries, which the next mounts may cover.
libraries=$(ldd "$own/local/current/martlet" 2>&1 | grep -oP ' \K/(root|usr/local)/.*(?=/libswiftCore.so)' || true)
[ -z "$libraries" ] || mount --mkdir --bind "$libraries" /run/libraries
mount --bind "$disk/var" /var
mount --bind "$disk/root" /root
mount --rbind "$own/local" /usr/local
[ -z "$libraries" ] || mount --mkdir --move /run/libraries "$libraries"

# This also drops the other machines' disks, which could otherwise not be released.
umount --lazy /run
for directory in /run /tmp /dev/shm; do mount -t tmpfs -o mode=755 none $directory; done
# A path that was overlooked here must not lead to the host's files.
mount -o remount,bind,ro /
mount --make-rshared /

echo up
# With SIGCHLD ignored, the kernel reaps orphans.
exec env --ignore-signal=CHLD sleep infinity
