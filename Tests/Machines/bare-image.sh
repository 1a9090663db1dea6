#!/bin/bash
# Makes the disk, the kernel and the initramfs of a system that has only BusyBox and the kernel's modules. In place of
# SSH, it has a shell at port 22. On arm64, its kernel has pages of 16 KiB, like that of a Raspberry Pi 5. Needs root.
# Usage: bare-image.sh amd64|arm64 DIRECTORY [openrc]
set -euo pipefail
umask 022
architecture=$1 output=$(realpath -m "$2") init=${3:-} recipe=$(sha256sum < "$0")
[ "$(cat "$output/recipe" 2>/dev/null)" != "$recipe" ] || exit 0
rm -rf "$output"
root=$output/root early=$output/early
tree() { "$(dirname "$0")/../../Sources/Packaging/Distribution/debian.py" trixie "$architecture" "$@"; }
script() { install -D /dev/stdin "$1"; }

packages=$(tree busybox busybox-static "linux-image-${architecture/arm64/arm64-16k}")
image=$(grep -oE '"Depends": "linux-image-[^ ]+' "$packages/packages.json" | cut -d '"' -f 4)
kernel=$(tree kernel "$image") release=${image#linux-image-}
for directory in "$root" "$early"; do
    mkdir -p "$directory"/{usr/{bin,sbin,lib},dev,proc,sys,run,tmp,root,etc,var/{lib,log}}
    for name in bin sbin lib; do ln -s usr/$name "$directory/$name"; done
    cp "$packages/usr/bin/busybox" "$directory/bin"
    ln -s busybox "$directory/bin/sh"
done
mkdir -p "$root/lib/modules/$release"
(cd "$kernel/usr/lib/modules/$release" && cp -r --parents modules.* kernel/{crypto,lib,fs/{ext4,jbd2,overlayfs,mbcache*}} \
    kernel/net/{802,bridge,core,ipv4,ipv6,llc,netfilter} kernel/drivers/{virtio,block/virtio*,net/*.ko*} "$root/lib/modules/$release")
find "$root/lib/modules" -name '*.xz' -exec unxz {} +
depmod -b "$root" "$release"
modprobe -d "$root" -S "$release" --show-depends -a virtio_pci virtio_blk crc32c_generic ext4 |
    awk '$1 == "insmod" && !seen[$2]++ { print 100 + NR, $2 }' | while read -r place module; do cp "$module" "$early/$place.ko"; done

script "$early/init" << 'END'
#!/bin/busybox sh
/bin/busybox mount -t proc proc /proc
mount -t devtmpfs dev /dev
for module in /*.ko; do insmod $module; done
until mount -t ext4 /dev/vda /root; do sleep 1; done
mount --move /proc /root/proc
/bin/busybox chroot /root /bin/busybox --install -s
exec /bin/busybox switch_root /root /bin/busybox init
END
script "$root/etc/boot" << 'END'
#!/bin/sh
mount -t devtmpfs dev /dev
mount -t sysfs sys /sys
mount -t cgroup2 none /sys/fs/cgroup
mount -t tmpfs -o mode=755 run /run
mkdir /dev/shm && mount -t tmpfs shm /dev/shm
hostname one
modprobe virtio_net
ifconfig lo up
ifconfig eth0 10.0.2.15 netmask 255.255.255.0
ifconfig eth1 192.168.77.1 netmask 255.255.255.0
route add default gw 192.168.77.254
END
echo '::sysinit:/etc/boot' > "$root/etc/inittab"
if [ "$init" = openrc ]; then
    # As on Alpine, BusyBox's init runs OpenRC.
    cp -a "$(tree openrc openrc librc1t64 libeinfo1 libc6 libselinux1 libpcre2-8-0 libaudit1 libcap-ng0 libpam0g libcap2)/usr" "$root"
    ln -s usr/lib64 "$root/lib64"
    mkdir -p "$root"/etc/{init.d,runlevels/{sysinit,boot,default,shutdown}}
    printf '%s\n' '::sysinit:/sbin/openrc sysinit' '::wait:/sbin/openrc default' '::shutdown:/sbin/openrc shutdown' >> "$root/etc/inittab"
fi
printf '%s\n' '::respawn:/bin/busybox nc -ll -p 22 -e /bin/sh' '::shutdown:/bin/umount -a -r' >> "$root/etc/inittab"

cp "$kernel"/boot/vmlinuz-* "$output/kernel"
(cd "$early" && find . | busybox cpio -o -H newc) > "$output/initramfs"
mke2fs -q -t ext4 -d "$root" "$output/disk" 8G
rm -rf "$root" "$early"
echo "$architecture" > "$output/architecture"
echo "$recipe" > "$output/recipe"
