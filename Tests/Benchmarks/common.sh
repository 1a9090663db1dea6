# shellcheck shell=bash
# The start of each benchmark script. martlet-bench runs a script as the first process of new namespaces, which have the
# address 192.0.2.1, and removes all that it leaves. It shows the medians of what the script reports. It sets:
#   M           the martlet to measure
#   CONTENDER   the column of that program's readings
#   KUBERNETES  a directory with the programs of Kubernetes, or nothing
#   RESULTS     the file to which `report` appends
set -uo pipefail
: "${RESULTS:?this script is run by martlet-bench}"
here=$(realpath "$(dirname "$0")") M=$(realpath "$M") D=$TMPDIR/run address=192.0.2.1 peers=${KUBERNETES:+$(realpath "$KUBERNETES")}
F="--data-dir $D/data --state-dir $D/state --kubeconfig $D/kubeconfig"
export M D KUBECONFIG=$D/kubeconfig KUBECACHEDIR=$D/cache ETCDCTL_API=3 PYTHONPATH=$here PYTHONDONTWRITEBYTECODE=1
mkdir $D $D.harness
# shellcheck source=../Harness/namespaces.sh
. "$here/../Harness/namespaces.sh"
# shellcheck source=../ClusterTests/Functions/local-cluster.sh
. "$here/../ClusterTests/Functions/local-cluster.sh"
# shellcheck source=real-kubernetes.sh
. "$here/real-kubernetes.sh"

# report ROW MEASURE VALUE [CONTENDER]: records a reading. The measure ends with its unit in parentheses.
report() {
    [[ $3 =~ ^[0-9][0-9.e+-]*$ ]] || fail "$1: $2 is not a number: $3"
    printf '%s\t%s\t%s\t%s\n' "$1" "${4:-$CONTENDER}" "$2" "$3" | tee -a $RESULTS
}
# timed ROW COMMAND: reports the time that a command takes.
timed() {
    local start=${EPOCHREALTIME/./}
    "${@:2}"
    report "$1" "time (ms)" $(((${EPOCHREALTIME/./} - start) / 1000))
}

fail() { tail $D/*.log >&2; echo "$*" >&2; exit 1; }
must() { "$@" > $D/command.log 2>&1 || fail "failed: $*"; }
timed_out() { fail "never: $*"; }
PATIENCE=600 POLL_SECONDS=0.05
# size USUAL SMALL: prints the second with QUICK=1.
size() { if [ -z "${QUICK:-}" ]; then echo $1; else echo $2; fi; }

mctl() { $M mctl "$@"; }
up() { must $M up $F "$@"; }
reset() { [ ! -d $D/data ] || $M reset --force $F > /dev/null; }
trap reset EXIT
trap 'exit 130' INT TERM

# The CPU time of some processes so far, in milliseconds. /proc counts hundredths of a second.
cpu_of() { for pid; do cat /proc/$pid/stat; done | awk '{ sum += $14 + $15 } END { print sum * 10 }'; }
# The anonymous memory of a process in MiB.
memory_of() { awk '/^RssAnon/ { print $2 / 1024 }' /proc/$1/status; }
# The same of all processes. Shared pages count once.
memory_of_all() { cat /proc/[0-9]*/smaps_rollup 2> /dev/null | awk '$1 == "Pss_Anon:" { sum += $2 } END { print sum / 1024 }'; }
