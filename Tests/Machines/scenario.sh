# shellcheck shell=bash
# Functions that take the machine `one` through scenario.yaml, which it has in /files. The caller defines `mctl`.
# shellcheck disable=SC2154 # The caller also sets `here`.

machine() { "$here/machine.sh" "$1" one "${@:2}"; }
as_root() { timeout 900 "$here/machine.sh" ssh one "$@"; }
as_ada() { as_root "runuser -l ada -c $(printf %q "PATH=~/.local/bin:\$PATH; $*")"; }

# All that an installation could leave behind, but for the volumes, and for what the system changes by itself.
traces() {
    as_root "{ find / -xdev -name '*martlet*' -o -name mctl -o -path '/opt/*' -o -path '/usr/local/*' -o -path '/etc/cni*' \
        -o -name kubelet -o -name crictl.yaml -o -path /var/log/pods; ls /sys/class/net /sys/fs/cgroup /run /run/* | grep martlet; \
        cat /proc/mounts /proc/[0-9]*/comm | grep -E 'martlet|kubelet|haproxy|slirp'; } 2> /dev/null | sort"
}

fetch() { mctl exec client -- "busybox sh -c 'timeout 20 wget -qO- $1'"; }
answers_inside() { eventually prints hello fetch server && eventually prints hello fetch "\$NODE:8081"; }

has_limits() {
    mctl exec server -- "busybox sh -c 'cd /sys/fs/cgroup; grep -qsw ^50000 cpu.max cpu/cpu.cfs_quota_us'" &&
        mctl apply -f /files/greedy.yaml &&
        eventually prints OOMKilled mctl get pod greedy -o 'jsonpath={..state.terminated.reason}' && mctl delete pod greedy
}

deploys_the_scenario() {
    mctl apply -f /files/scenario.yaml &&
        mctl wait --for condition=Ready pod/server pod/client --timeout "${PATIENCE:-300}s" &&
        mctl exec server -- "sh -c 'echo hello > /data/index.html'"
}
