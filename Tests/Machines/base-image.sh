#!/bin/bash
# Makes the disk, the kernel and the initramfs of a Debian that needs no network. Needs root.
# Usage: base-image.sh bookworm|trixie DIRECTORY
set -euo pipefail
umask 022
suite=$1 output=$(realpath -m "$2") recipe=$(sha256sum < "$0")
[ "$(cat "$output/recipe" 2>/dev/null)" != "$recipe" ] || exit 0
# The mounts below end with the script, however it ends.
[ -n "${HAS_OWN_MOUNTS:-}" ] || HAS_OWN_MOUNTS=1 exec unshare --mount "$0" "$@"

echo "Making the image of $suite, which takes a few minutes; the log is $output/log."
rm -rf "$output"
root=$output/root
mkdir -p "$root"
exec > "$output/log"
inside() { DEBIAN_FRONTEND=noninteractive LC_ALL=C chroot "$root" "$@"; }
put() { install -D -m 644 /dev/stdin "$root/$1"; }

# shellcheck disable=SC2016 # apt expands it.
mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | sed -n 1p)
debootstrap --variant=minbase "$suite" "$root" ${mirror:+"$mirror"}
mount -t proc proc "$root/proc"
echo force-unsafe-io | put etc/dpkg/dpkg.cfg.d/unsafe-io
printf '#!/bin/sh\nexit 101\n' | install /dev/stdin "$root/usr/sbin/policy-rc.d"
# A small initramfs is quick to make and to unpack.
printf 'MODULES=list\n' | put etc/initramfs-tools/conf.d/modules
inside apt-get update -q
inside apt-get install -y -q --no-install-recommends initramfs-tools busybox zstd
printf '%s\n' virtio_pci virtio_blk ext4 quota_v2 >> "$root/etc/initramfs-tools/modules"
inside apt-get install -y -q --no-install-recommends linux-image-amd64 systemd-sysv dbus udev apparmor openssh-server \
    e2fsprogs procps curl jq sudo wireguard-tools xz-utils
sed -i 's/^update_initramfs=.*/update_initramfs=no/' "$root/etc/initramfs-tools/update-initramfs.conf"

if [ "$suite" = bookworm ]; then
    inside apt-get install -y -q --no-install-recommends iproute2 nftables iptables
    inside apt-get clean
    # Packages that change a host are left for the guest to install.
    inside apt-get install -y -q --no-install-recommends --download-only busybox-static network-manager ufw firewalld \
        docker.io nfs-common nfs-kernel-server open-iscsi tgt
else
    inside apt-get install -y -q --no-install-recommends docker.io docker-cli podman crun nftables uidmap dbus-user-session rpm
    inside apt-get clean
    inside systemctl disable docker.service containerd.service
    inside useradd --create-home ada
fi
# This one comes last, as it takes resolv.conf over.
inside apt-get install -y -q --no-install-recommends systemd-resolved
ln -sf ../run/systemd/resolve/stub-resolv.conf "$root/etc/resolv.conf"

# The addresses go with the MAC addresses of machine.sh. Gateway and name server do not exist: the route only makes
# the link between the machines the one by which they are known.
printf '[Match]\nMACAddress=52:54:00:00:00:01\n[Network]\nAddress=10.0.2.15/24\n' | put etc/systemd/network/10-host.network
for number in 1 2; do
    printf '%s\n' '[Match]' MACAddress=52:54:00:00:01:0$number '[Network]' Address=192.168.77.$number/24 \
        {Gateway,DNS}=192.168.77.254 | put etc/systemd/network/10-link-$number.network
done
printf '127.0.0.1 localhost\n::1 localhost\n192.168.77.1 one\n192.168.77.2 two\n' | put etc/hosts
echo '/dev/vda / ext4 prjquota 0 1' | put etc/fstab
inside systemctl enable systemd-networkd systemd-resolved
inside systemctl mask apt-daily.timer apt-daily-upgrade.timer e2scrub_all.timer e2scrub_reap.service fstrim.timer
ssh-keygen -q -t ed25519 -N '' -C '' -f "$output/key"
put root/.ssh/authorized_keys < "$output/key.pub"
# An emulated processor would spend many seconds of each boot, and of each run of apt, on these.
find "$root/etc/apparmor.d" -maxdepth 1 -type f -delete
touch "$root"/{etc,var}/.updated
known=$(inside dpkg-query -W | cut -f 1 | cut -d : -f 1; find "$root/var/cache/apt/archives" -printf '%f\n' | cut -d _ -f 1)
rm -f "$root"/var/lib/apt/lists/*Translation*
for list in "$root"/var/lib/apt/lists/*_Packages; do
    KNOWN=$known awk 'BEGIN { split(ENVIRON["KNOWN"], names); for (i in names) known[names[i]]; RS = ""; ORS = "\n\n" }
        $2 in known' "$list" > "$list.new"
    mv "$list.new" "$list"
done
mkdir -p "$root/var/log/journal"
: > "$root/etc/machine-id"
rm -f "$root"/{etc/hostname,usr/sbin/policy-rc.d,etc/dpkg/dpkg.cfg.d/unsafe-io}

umount "$root/proc"
cp "$root"/boot/vmlinuz-* "$output/kernel"
cp "$root"/boot/initrd.img-* "$output/initramfs"
mke2fs -q -t ext4 -O quota,project -E quotatype=prjquota -d "$root" "$output/disk" 16G
rm -rf --one-file-system "$root"
echo "$recipe" > "$output/recipe"
