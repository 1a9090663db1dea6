#!/bin/bash
# The checks that run.sh runs inside a machine. Usage: checks.sh FUNCTION [ARGUMENT...]
# shellcheck disable=SC2317 # The last line calls the functions.
set -euo pipefail
export DEBIAN_FRONTEND=noninteractive KUBECONFIG=/etc/martlet/admin.kubeconfig
# shellcheck source=/dev/null
. ./wait.sh
# shellcheck source=/dev/null
. ./conditions.sh

field() { mctl get "$1" -o json | jq -r "$2"; }
in_pod() { timeout 60 mctl exec "$1" -- /bin/busybox "${@:2}"; }
fetch() { in_pod client timeout 10 wget -qO- "$1"; }
apt_get() { apt-get -y -q --no-install-recommends "$@"; }
server_processes() { pgrep -f 'httpd -f -p 8080'; }
is_ready() { prints True field "$1" '.status.conditions[] | select(.type == "Ready").status'; }

serves() {
    eventually prints hello fetch http://server
    eventually prints hello curl -sm 10 http://one:30081
    eventually prints hello curl -sm 10 http://one
}

# Runs a command that must neither restart a pod nor cut it off for good.
survives() {
    local before
    before=$(server_processes)
    "$@"
    serves
    prints "$before" server_processes
}

# The package

is_a_usual_debian() {
    prints cgroup2fs stat -fc %T /sys/fs/cgroup
    prints Y cat /sys/module/apparmor/parameters/enabled
    prints running systemctl is-system-running
}

installs() {
    apt_get install ./martlet.deb
    prints inactive systemctl is-active martlet
}

upgrades() {
    local before
    before=$(systemctl show -P MainPID martlet)
    survives apt_get install ./upgrade.deb
    systemctl is-active martlet
    [ "$(systemctl show -P MainPID martlet)" != "$before" ]
}

reinstalls() { survives apt_get install --reinstall ./upgrade.deb; }

purges() {
    apt_get purge martlet | tee purge.log
    grep 'persistent volume in /var/lib/martlet/volumes/' purge.log
    not pgrep -a 'martlet|containerd-shim|haproxy|busybox'
    not grep martlet /proc/mounts
    not grep martlet <<< "$(ip -br link; nft list tables)"
    prints volumes ls -A /var/lib/martlet
    prints kept cat /var/lib/martlet/volumes/*/data/note
    [ ! -e /etc/martlet ]
}

unloads_the_profile() { not grep martlet /sys/kernel/security/apparmor/profiles; }

# One node

starts() {
    systemctl enable --now martlet
    eventually is_ready node/one
}

runs_the_sample() {
    martlet up --detach --sample
    mctl delete deployment/hello service/hello
}

runs_the_workload() {
    mctl apply -f workload.yaml
    serves
    in_pod server sh -c 'echo kept > /data/note; busybox sync'
}

is_found_well() {
    eventually martlet status
    martlet check
}

is_diagnosed_while_stopped() {
    systemctl stop martlet
    martlet status > stopped.txt || true
    martlet support-bundle bundle.tar
    systemctl start martlet
    grep 'default/server  *server running' stopped.txt
    tar -xOf bundle.tar --wildcards '*/martlet.log' | grep 'Ready after'
    eventually martlet status
}

applies_limits() {
    prints $((64 << 20)) in_pod server cat /sys/fs/cgroup/memory.max
    prints '25000 100000' in_pod server cat /sys/fs/cgroup/cpu.max
    prints '0 0 max' memory_levels server
}

# memory_levels POD: prints memory.min, memory.low and memory.high of a pod's container.
memory_levels() { in_pod "$1" cat /sys/fs/cgroup/memory.{min,low,high} | xargs; }

# protected_memory: prints memory.min and memory.low of all pods, and memory.low of the Burstable ones.
protected_memory() {
    local pods=/sys/fs/cgroup/martlet.slice/martlet-kubepods.slice
    cat $pods/memory.{min,low} $pods/martlet-kubepods-burstable.slice/memory.low | xargs
}

# The Guaranteed pod `server` requests 64 MiB.
protects_and_throttles_memory() {
    prints '0 0 0' protected_memory
    trap 'rm -f /etc/martlet/config.yaml' EXIT
    cat > /etc/martlet/config.yaml << 'END'
apiVersion: martlet.io/v1
kind: ClusterConfiguration
kubelet: {memoryReservationPolicy: TieredReservation, memoryThrottlingFactor: 0.5}
END
    systemctl restart martlet
    mctl apply -f - << 'END'
apiVersion: v1
kind: Pod
metadata: {name: tiered}
spec:
  terminationGracePeriodSeconds: 1
  containers:
  - name: c
    image: martlet.local/hello:1
    command: [busybox, sleep, "3600"]
    resources: {requests: {memory: 32Mi}, limits: {memory: 64Mi}}
END
    eventually prints "0 $((32 << 20)) $((48 << 20))" memory_levels tiered
    mctl patch pod tiered --subresource resize \
        -p '{"spec": {"containers": [{"name": "c", "resources": {"requests": {"memory": "48Mi"}}}]}}'
    eventually prints "0 $((48 << 20)) $((56 << 20))" memory_levels tiered
    eventually prints "$((112 << 20)) $((48 << 20)) $((48 << 20))" protected_memory
    systemctl daemon-reload
    prints "0 $((48 << 20)) $((56 << 20))" memory_levels tiered
    rm /etc/martlet/config.yaml
    systemctl restart martlet
    eventually prints '0 0 0' protected_memory
    mctl delete pod/tiered
}

names_the_oom_kill() {
    mctl apply -f - << 'END'
apiVersion: v1
kind: Pod
metadata: {name: oom}
spec:
  restartPolicy: Never
  containers:
  - name: oom
    image: martlet.local/hello:1
    command: [busybox, dd, if=/dev/zero, of=/dev/null, bs=100M, count=1]
    resources: {limits: {memory: 24Mi}}
END
    eventually prints OOMKilled field pod/oom '.status.containerStatuses[0].state.terminated.reason'
    mctl delete pod/oom
}

confines_by_apparmor() { prints 'martlet-default (enforce)' in_pod server cat /proc/1/attr/current; }

enforces_the_quota() {
    in_pod server dd if=/dev/zero of=/data/large bs=1M count=5
    not in_pod server dd if=/dev/zero of=/data/large bs=1M count=20
    in_pod server rm /data/large
}

enforces_a_policy() {
    mctl apply -f - << 'END'
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: server}
spec:
  podSelector: {matchLabels: {app: server}}
  ingress: [{from: [{podSelector: {matchLabels: {trusted: "yes"}}}]}]
END
    eventually not fetch http://server
    mctl label pod/client trusted=yes
    eventually prints hello fetch http://server
    mctl delete networkpolicy/server
}

# The stub at 127.0.0.53 would be out of reach in a pod.
uses_the_servers_of_resolved() {
    grep 127.0.0.53 /etc/resolv.conf
    mctl apply -f - << 'END'
apiVersion: v1
kind: Pod
metadata: {name: resolver}
spec:
  restartPolicy: Never
  dnsPolicy: Default
  containers: [{name: resolver, image: "martlet.local/hello:1", command: [busybox, grep, nameserver, /etc/resolv.conf]}]
END
    eventually prints 'nameserver 192.168.77.254' mctl logs resolver
    mctl delete pod/resolver
}

survives_daemon_reload() {
    survives systemctl daemon-reload
    applies_limits
}

survives_restart_of() { survives systemctl restart "$1"; }

networkd_has() { [[ $(networkctl list --no-legend "$1") = *" $2"* ]]; }

is_left_alone_by_networkd() {
    printf '[Match]\nName=!lo\n[Network]\nDHCP=yes\n' > /run/systemd/network/90-all.network
    # This link shows when the file has taken effect.
    ip link add witness type dummy
    survives systemctl restart systemd-networkd
    eventually networkd_has witness configuring
    for link in martlet $(ls /sys/class/net/martlet/brif); do networkd_has "$link" unmanaged; done
    ip link delete witness
    rm /run/systemd/network/90-all.network
}

is_left_alone_by_network_manager() {
    mkdir -p /etc/NetworkManager/conf.d
    printf '[keyfile]\nunmanaged-devices=driver:virtio_net\n' > /etc/NetworkManager/conf.d/uplinks.conf
    apt_get install network-manager
    nm-online --wait-for-startup --quiet --timeout 240
    for link in martlet mtunnel; do prints '10 (unmanaged)' nmcli -g GENERAL.STATE device show $link; done
}

comes_back() {
    serves
    prints kept in_pod server cat /data/note
    applies_limits
    confines_by_apparmor
}

# systemd

runs_as_the_unit() {
    prints enabled systemctl is-enabled martlet
    eventually prints Ready systemctl show -P StatusText martlet
}

returns_to_the_unit() {
    martlet stop
    martlet up --detach
    systemctl is-active martlet
}

notifies() {
    runs_as_the_unit
    prints notify systemctl show -P Type martlet
    prints 3min systemctl show -P WatchdogUSec martlet
    eventually holds_the_inhibitor
    prints 't 125000000' busctl get-property org.freedesktop.login1 /org/freedesktop/login1 \
        org.freedesktop.login1.Manager InhibitDelayMaxUSec
}

holds_the_inhibitor() { [[ $(systemd-inhibit --list) = *kubelet*delay* ]]; }

uses_the_systemd_driver() {
    local process
    grep -E '^0::/martlet\.slice/.*\.slice/martlet-pod-[0-9a-f]+\.scope/' "/proc/$(server_processes | tail -n 1)/cgroup"
    for process in $(pgrep 'martlet-shim|haproxy|busybox'); do
        not grep "^0::.*martlet.service" "/proc/$process/cgroup"
        not grep -zE '^(NOTIFY_SOCKET|WATCHDOG_)' "/proc/$process/environ"
    done
}

leaves_nothing_in_the_unit() { not grep -iE 'unclean|left-over|remains running' <<< "$(journalctl -b -u martlet)"; }

has_restarted() { [ "$(systemctl show -P NRestarts martlet)" != 0 ]; }

hangs_until_replaced() {
    kill -STOP "$(systemctl show -P MainPID martlet)"
    eventually has_restarted
}

is_watched() {
    local settings=/run/systemd/system/martlet.service.d
    mkdir -p $settings
    printf '[Service]\nWatchdogSec=30\nTimeoutAbortSec=1\n' > $settings/watchdog.conf
    systemctl daemon-reload
    systemctl restart martlet
    survives hangs_until_replaced
    grep 'Watchdog timeout' <<< "$(journalctl -b -u martlet)"
    rm -r $settings
    systemctl daemon-reload
    survives systemctl restart martlet
}

# The time from the command to the start of the next kernel, which leaves the boot out. The journal would not do: it
# ends before systemd waits for the processes that are in no unit.
shutdown_seconds() { echo $(($(awk '/^btime/ { print $2 }' /proc/stat) - $(cat shutdown-began))); }

notes_the_shutdown_time() {
    shutdown_seconds > shutdown-without-pods
    runs_as_the_unit
}

shut_down_quickly() { [ "$(shutdown_seconds)" -le $(($(cat shutdown-without-pods) + 10)) ]; }

runs_parting_pods() {
    mctl apply -f - << 'END'
apiVersion: v1
kind: Pod
metadata: {name: stubborn}
spec:
  terminationGracePeriodSeconds: 1
  containers: [{name: stubborn, image: "martlet.local/hello:1", command: [busybox, sleep, "99999"]}]
---
apiVersion: v1
kind: Pod
metadata: {name: polite}
spec:
  containers:
  - name: polite
    image: martlet.local/hello:1
    command: [sh, -c, 'trap exit TERM; sleep 99999 & wait']
    lifecycle: {preStop: {exec: {command: [/bin/busybox, wget, -qO, /data/farewell, "http://server"]}}}
    volumeMounts: [{name: data, mountPath: /data}]
  volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]
END
    eventually is_ready pod/stubborn
    eventually is_ready pod/polite
    eventually holds_the_inhibitor
}

ran_the_hook() {
    prints hello in_pod server cat /data/farewell
    eventually is_ready pod/stubborn
    eventually is_ready pod/polite
}

# Two nodes

founds_a_cluster() {
    martlet init --network-encryption
    martlet up --detach --sample
}

# The sample's image is only on the node that ran it.
imports_an_image() {
    local layer
    dpkg-deb --extract /var/cache/apt/archives/busybox-static_*.deb root
    tar -C root -cf layer.tar bin
    layer=sha256:$(sha256sum < layer.tar | cut -c 1-64)
    echo '{"architecture":"'"$(dpkg --print-architecture)"'","os":"linux","rootfs":{"type":"layers","diff_ids":["'"$layer"'"]}}' > config.json
    echo '[{"Config":"config.json","RepoTags":["martlet.local/client:1"],"Layers":["layer.tar"]}]' > manifest.json
    tar -cf image.tar manifest.json config.json layer.tar
    martlet image import image.tar
}

encrypts_between_nodes() {
    eventually is_ready node/two
    mctl cordon one
    mctl apply -f - << 'END'
apiVersion: v1
kind: Pod
metadata: {name: client}
spec:
  containers: [{name: client, image: "martlet.local/client:1", command: [/bin/busybox, sleep, "99999"]}]
END
    # The sample's pods are all on the first node, and only the tunnel leads there.
    eventually fetch http://hello
    prints two field pod/client .spec.nodeName
    ip route get "$(field pod/client .status.podIP)" | grep 'dev mtunnel'
    wg show mtunnel transfer | awk '$2 > 0 && $3 > 0 { used = 1 } END { exit !used }'
}

installs_storage_clients() { apt_get install nfs-common open-iscsi; }

# Usage: creates_pod NAME NODE [VOLUME_SOURCE]
creates_pod() {
    local image=martlet.local/hello:1
    [ "$2" = one ] || image=martlet.local/client:1
    mctl apply -f - << END
apiVersion: v1
kind: Pod
metadata: {name: $1}
spec:
  nodeName: $2
  terminationGracePeriodSeconds: 1
  volumes: [{name: v, ${3:-"emptyDir: {}"}}]
  containers: [{name: c, image: "$image", command: [/bin/busybox, sleep, "99999"], volumeMounts: [{name: v, mountPath: /v}]}]
END
}

runs_pod() {
    creates_pod "$@"
    eventually is_ready "pod/$1"
}

shares_an_export() {
    apt_get install nfs-kernel-server
    install -d -m 777 /srv/export
    echo '/srv/export 192.168.77.0/24(rw,no_subtree_check)' > /etc/exports
    systemctl restart nfs-server
    for node in one two; do runs_pod "nfs-$node" $node 'nfs: {server: 192.168.77.1, path: /srv/export}'; done
    in_pod nfs-one sh -c 'echo first > /v/file'
    eventually prints first in_pod nfs-two cat /v/file
}

loses_the_nfs_server() {
    systemctl stop nfs-server
    in_pod nfs-two sh -c '(echo second > /v/late) > /dev/null 2>&1 &'
    for node in one two; do runs_pod "bystander-$node" $node; done
    timeout 240 mctl delete pod bystander-one bystander-two
    systemctl start nfs-server
    eventually prints second in_pod nfs-one cat /v/late
}

keeps_the_export() {
    timeout 240 mctl delete pod nfs-one nfs-two
    not grep -E ' nfs4? ' /proc/mounts
    prints first cat /srv/export/file
}

mounts_an_iscsi_disk() {
    apt_get install tgt
    truncate -s 64M /srv/disk
    printf '%s\n' '<target iqn.2026-01.example:disk>' 'backing-store /srv/disk' 'incominguser ada chap-password' \
        '</target>' > /etc/tgt/conf.d/disk.conf
    systemctl restart tgt
    mctl create secret generic chap --from-literal=node.session.auth.{username=ada,password=chap-password}
    mctl apply -f - << 'END'
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk}
spec:
  accessModes: [ReadWriteOnce]
  capacity: {storage: 64Mi}
  iscsi:
    targetPortal: 192.168.77.1
    iqn: iqn.2026-01.example:disk
    lun: 1
    initiatorName: iqn.2026-01.example:client
    chapAuthSession: true
    secretRef: {name: chap, namespace: default}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: disk}
spec: {accessModes: [ReadWriteOnce], storageClassName: "", volumeName: disk, resources: {requests: {storage: 64Mi}}}
END
    runs_pod iscsi-two two 'persistentVolumeClaim: {claimName: disk}'
    in_pod iscsi-two sh -c 'grep " /v ext4 " /proc/mounts && echo kept > /v/file'
}

has_event() { mctl events --for "$1" | grep "$2"; }

moves_the_iscsi_disk() {
    creates_pod iscsi-one one 'persistentVolumeClaim: {claimName: disk}'
    eventually has_event pod/iscsi-one 'Waiting for detach'
    has_no_iscsi_session
    timeout 240 mctl delete pod iscsi-two
    eventually is_ready pod/iscsi-one
    prints kept in_pod iscsi-one cat /v/file
    timeout 240 mctl delete pod iscsi-one
}

has_no_iscsi_session() {
    not iscsiadm -m session
    not grep -r chap-password /etc/iscsi
}

logs_a_failed_pull() {
    mctl apply -f - <<END
apiVersion: v1
kind: Pod
metadata: {name: typo}
spec: {containers: [{name: typo, image: "127.0.0.1:1/nope:1"}]}
END
    eventually shows_the_failed_pull
    mctl delete pod typo
    journalctl --unit martlet --priority warning --output cat | grep 'failed to pull image'
}
shows_the_failed_pull() { martlet logs kubelet | grep 'Z warning kubelet: failed to pull image object=default/typo/typo'; }

names_a_blocked_tunnel() {
    nft 'add table inet fault { chain input { type filter hook prerouting priority -400; udp dport 51820 drop; }; }'
    martlet check > blocked.txt || true
    nft delete table inet fault
    grep "WireGuard's UDP port 51820" blocked.txt
}

describe_machine() {
    timeout 60 martlet status || true
    timeout 30 mctl get nodes,pods -o wide || true
    journalctl --unit martlet --lines 40 --no-pager
    tail -n 40 /var/log/martlet/martlet.log
}

set -x
"$@"
