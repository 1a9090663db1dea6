# shellcheck shell=bash
$M init $F --upload-certs > $D/init 2>&1 || cat $D/init
interrupt() {
    local step=$1; shift
    local directories="--data-dir $D/near --state-dir $D/near-state"
    coproc JOIN { exec nsenter -t ${host[near]} -n -u $M "$@" $directories; }
    local pid=$JOIN_PID; grep -qF -- "$step" <&${JOIN[0]}; kill -9 $pid; wait $pid
}
try() {
    echo "== $1"; read -r _ join < <(grep '^martlet join' $D/init | $2 -n 1); shift 2
    for step; do
        interrupt "$step" $join --kubeconfig $D/near-kubeconfig 2>/dev/null
        k annotate --overwrite namespace default step="$step" >/dev/null || echo "no write after $step"
        at near $join --kubeconfig $D/near-kubeconfig > $D/again || cat $D/again
        k get nodes --no-headers | awk '{ print $2 }' | xargs
        on near $M leave --data-dir $D/near > $D/left || cat $D/left
    done
    k get nodes -o name; ls $D | grep -c near
}
