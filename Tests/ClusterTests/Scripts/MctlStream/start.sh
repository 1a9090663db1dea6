# shellcheck shell=bash
m() { timeout 60 $MCTL "$@" 2>&1; }
# kubectl 1.34 does not list a pod's containers yet when one is not found.
normal() {
    sed -E -i 's/kubectl/mctl/g; s/[0-9a-f]{64}/ID/g; /websocket: close sent/d
        s/is not valid for (pod [a-z]+) out of: .+/not found in \1/' "$@"
}
try() {
    timeout 120 kubectl "$@" </dev/null >$D/out1 2>$D/err1; s1=$?
    timeout 120 $MCTL "$@" </dev/null >$D/out2 2>$D/err2; s2=$?
    normal $D/out1 $D/err1 $D/out2 $D/err2
    tried="$tried $s1"
    cmp -s $D/out1 $D/out2 && cmp -s $D/err1 $D/err2 && [ $s1 = $s2 ] && return
    echo "$*: status $s1 and $s2"; diff $D/out1 $D/out2; diff $D/err1 $D/err2
}
