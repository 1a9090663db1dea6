#!/bin/bash
# Two virtual machines, `one` (192.168.77.1) and `two` (192.168.77.2), that reach each other and nothing else.
# Usage: machine.sh start NAME...         boots; a machine that has no disk yet gets a fresh one
#        machine.sh ssh NAME [COMMAND]    runs a command as root
#        machine.sh copy NAME FILE...     copies files to /root
#        machine.sh port one PORT         prints the host's port that leads to port 443, 8443 or 30081
#        machine.sh reboot NAME
#        machine.sh power-cut NAME...     keeps the disk
#        machine.sh stop NAME...          deletes the disk
# BASE_IMAGE is the directory that base-image.sh made, MACHINES the one for disks and console logs. ACCELERATOR is kvm
# or tcg; by default KVM is used if it works. MEMORY is in MiB, EXTRA_DISK is an image for /dev/vdb, and KERNEL_FLAGS
# are added to the command line. BOOT_SECONDS limits a boot.
set -euo pipefail
# shellcheck source=../Harness/wait.sh
. "$(dirname "$0")/../Harness/wait.sh"
build=$(realpath -m "$(dirname "$0")/../../.build/machines")
base=$(realpath -m "${BASE_IMAGE:-$build/bookworm}") machines=$(realpath -m "${MACHINES:-$build/running}")
# Each directory of machines has its own ports, below those that the kernel hands out.
ports=$((20000 + $(cksum <<< "$machines" | cut -d ' ' -f 1) % 1000 * 10))
declare -A forwarded=([443]=$((ports + 3)) [8443]=$((ports + 4)) [30081]=$((ports + 5)))

fail() { echo "machine.sh: $*" >&2; exit 1; }

choose() {
    name=$1 directory=$machines/$1
    case $name in
        one) number=1 ;;
        two) number=2 ;;
        *) fail "the machines are called one and two, not '$name'" ;;
    esac
}

# A file that a crash has left may name another process by now.
is_running() { grep -qsF "$directory/pid" "/proc/$(cat "$directory/pid" 2>/dev/null || echo none)/cmdline"; }
has_ended() { ! is_running; }

# Runs a command without input in the shell that bare-image.sh has in place of SSH.
remote_shell() (
    exec 3<> "/dev/tcp/127.0.0.1/$((ports + number))" || exit
    echo "echo; export HOME=/root PATH=/usr/local/bin:\$PATH; cd; ($*) < /dev/null 2>&1; echo \"[status \$?]\"; exit" >&3
    read -r -t 10 -u 3 || exit
    while IFS= read -r -u 3 line; do
        [[ ! $line =~ ^(.*)\[status\ ([0-9]+)\]$ ]] || { printf %s "${BASH_REMATCH[1]}"; exit "${BASH_REMATCH[2]}"; }
        echo "$line"
    done
    exit 255
)

# The connection is shared, since an emulated machine takes seconds for a login.
remote() {
    [ -e "$base/key" ] || { remote_shell "$@"; return; }
    ssh -F none -i "$base/key" -p $((ports + number)) -o BatchMode=yes -o IdentitiesOnly=yes -o LogLevel=ERROR \
        -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o ConnectTimeout=20 -o ServerAliveInterval=30 \
        -o ControlMaster=auto -o ControlPersist=600 -o ControlPath="$(realpath -m --relative-to . "$directory/ssh")" \
        root@127.0.0.1 "$@"
}

# Whether a boot other than the given one is complete.
has_booted() {
    is_running || fail "$name has ended; see $directory/console"
    remote "[ \$(cat /proc/sys/kernel/random/boot_id) != '$1' ] &&
        { [ ! -d /run/systemd ] || systemctl is-system-running | grep -qE 'running|degraded'; }" < /dev/null 2>/dev/null
}
await_boot() { PATIENCE=${BOOT_SECONDS:-600} eventually has_booted "${1:-}" || fail "$name does not boot; see $directory/console"; }

launch() {
    local machine=(qemu-system-x86_64 -accel kvm -cpu max -smp 2) flags='console=ttyS0' forwards='' port
    # Newer vector instructions are slow to emulate, and emulated cores mostly wait for each other on a busy host.
    [ "$1" = kvm ] || machine=(qemu-system-x86_64 -accel tcg -cpu Westmere -smp 1)
    if grep -qs arm64 "$base/architecture"; then machine=(qemu-system-aarch64 -M virt -cpu cortex-a76) flags='console=ttyAMA0'; fi
    # An emulator translates code again for each address at which it is mapped, and is slow at clearing memory.
    flags+=" norandmaps init_on_alloc=0 mitigations=off cryptomgr.notests ${KERNEL_FLAGS:-}"
    for port in "${!forwarded[@]}"; do [ "$name" != one ] || forwards+=",hostfwd=tcp:127.0.0.1:${forwarded[$port]}-:$port"; done
    : > "$directory/console"
    "${machine[@]}" -m "${MEMORY:-2048}" -nodefaults -display none \
        -daemonize -pidfile "$directory/pid" -serial "file:$directory/console" -device virtio-rng-pci \
        -kernel "$base/kernel" -initrd "$base/initramfs" \
        -append "root=/dev/vda rootflags=prjquota $flags systemd.hostname=$name" \
        -drive "file=$directory/disk,if=virtio,cache=unsafe" ${EXTRA_DISK:+-drive "file=$EXTRA_DISK,if=virtio,format=raw,readonly=on"} \
        -netdev "user,id=host,restrict=on,hostfwd=tcp:127.0.0.1:$((ports + number))-:22$forwards" \
        -device virtio-net-pci,netdev=host,romfile=,mac=52:54:00:00:00:01 \
        -netdev "socket,id=link,localaddr=127.0.0.1:$((ports + number)),udp=127.0.0.1:$((ports + 3 - number))" \
        -device "virtio-net-pci,netdev=link,romfile=,mac=52:54:00:00:01:0$number"
}

power_cut() {
    ! is_running || kill -KILL "$(cat "$directory/pid")"
    PATIENCE=30 eventually has_ended || fail "$name does not end"
}

start() {
    ! is_running || return 0
    [ -e "$base/recipe" ] || fail "$base has no image; make it with base-image.sh"
    mkdir -p "$directory"
    [ -e "$directory/disk" ] || qemu-img create -q -f qcow2 -F raw -b "$base/disk" "$directory/disk"
    if [ -z "$accelerator" ]; then
        # Inside another virtual machine KVM may open, and then hang or crawl.
        accelerator=kvm
        launch kvm 2>/dev/null && PATIENCE=10 eventually grep -q 'Run /init' "$directory/console" > /dev/null && return
        echo "KVM does not work here, so the processor is emulated." >&2
        accelerator=tcg
        power_cut
    fi
    launch "$accelerator"
}

[ $# -ge 2 ] || fail "usage: machine.sh start|ssh|copy|port|reboot|power-cut|stop NAME..."
command=$1 accelerator=${ACCELERATOR:-}
shift
choose "$1"
case $command in
    start)
        for each; do choose "$each" && start; done
        for each; do choose "$each" && await_boot; done ;;
    ssh) remote "${@:2}" ;;
    copy) for file in "${@:2}"; do remote "cat > '${file##*/}'" < "$file"; done ;;
    port) echo "${forwarded[$2]}" ;;
    reboot)
        boot=$(remote cat /proc/sys/kernel/random/boot_id)
        # The connection may end before the command does.
        remote "date +%s > shutdown-began; ${2:-systemctl reboot}" || true
        await_boot "$boot" ;;
    power-cut) for each; do choose "$each" && power_cut; done ;;
    stop) for each; do choose "$each" && power_cut && rm -f "$directory/disk"; done ;;
    *) fail "there is no command '$command'" ;;
esac
