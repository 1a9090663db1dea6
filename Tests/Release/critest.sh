#!/bin/bash
# `make check NAME=critest`: runs the validation suite of cri-tools against `martlet runtime`, prints the counts, and
# removes the runtime's files. The runtime uses the machine's network, from which it pulls the suite's images. The suite
# needs the host ports 12000 to 12003.
# Usage: critest.sh MARTLET CRITEST
#   FOCUS   a regular expression that selects tests
#   MIRROR  the URL of a registry that has the images
#   LOGS    the directory for the suite's output, its report and the runtime's log
set -euo pipefail
export PATH=$PATH:/usr/sbin:/sbin
# The processes, mounts and shared memory that a failed test leaves go with these namespaces.
[ $$ = 1 ] || exec unshare --mount --ipc --pid --fork --mount-proc --kill-child "$BASH" "$0" "$@"
martlet=$(realpath -e "$1") critest=$(realpath -e "$2") logs=$(realpath -m "${LOGS:-.build/critest}")

# The root of a pod's user namespace must be able to pass through the directory.
directory=$(mktemp -d) && chmod 711 "$directory"
# shellcheck disable=SC2317 # The trap calls it.
finish() {
    kill -KILL -1 2> /dev/null || true
    ip link delete critest0 2> /dev/null || true
    findmnt -rno TARGET | grep "^$directory/" | sort -r | xargs -r umount -l || true
    rm -rf --one-file-system "$directory"
}
trap finish EXIT
trap 'exit 130' INT TERM
# The tests of mount propagation need a shared mount, as systemd makes the root.
mount --make-rshared /
mkdir -p "$logs" "$directory"/{cni,tmp,registries/_default} && rm -f "$logs/report.json"
[ -z "${MIRROR:-}" ] || echo "[host.\"$MIRROR\"]" > "$directory/registries/_default/hosts.toml"
cat > "$directory/cni/critest.conflist" << END
{"cniVersion": "1.0.0", "name": "critest", "plugins": [
  {"type": "bridge", "bridge": "critest0", "isGateway": true, "ipMasq": true, "hairpinMode": true,
   "ipam": {"type": "host-local", "dataDir": "$directory/addresses", "ranges": [[{"subnet": "10.211.0.0/24"}]],
            "routes": [{"dst": "0.0.0.0/0"}]}},
  {"type": "portmap", "capabilities": {"portMappings": true}}]}
END

"$martlet" runtime --address "$directory/cri.sock" --root "$directory/root" --state "$directory/state" \
    --cni-conf-dir "$directory/cni" --registry-config-path "$directory/registries" > "$logs/runtime.log" 2>&1 &
disown
until [ -S "$directory/cri.sock" ]; do
    kill -0 $! 2> /dev/null || { cat "$logs/runtime.log" >&2; exit 1; }
    sleep 0.1
done

echo "The suite's output goes to $logs/critest.log."
status=0
TMPDIR=$directory/tmp "$critest" --config /dev/null --runtime-endpoint "unix://$directory/cri.sock" \
    --ginkgo.no-color --ginkgo.focus "${FOCUS:-.}" --ginkgo.json-report "$logs/report.json" \
    > "$logs/critest.log" 2>&1 || status=$?
[ -e "$logs/report.json" ] || { tail "$logs/critest.log" >&2; exit 1; }
# Tests skip themselves on a machine without AppArmor, for example.
jq -r -f "$(dirname "$0")/ginkgo-summary.jq" "$logs/report.json"
exit $status
