# shellcheck shell=bash
mkdir -p $D/tree/sub/deep $D/tree/empty; cd $D
head -c $size_bytes /dev/urandom > tree/big
echo text > tree/sub/deep/text; echo odd > "tree/sub/ä b"
ln -s ../big tree/sub/link; chmod 751 tree/sub/deep/text; touch -d @1000000000 tree/big
long=$(printf 'n%.0s' $(seq 150)); echo long > tree/$long
k exec pod -- sh -c 'busybox mkdir /k /m; for t in mkdir test; do busybox ln -s busybox /bin/$t; done'
within() { k exec pod -- sh -c "cd $1 && busybox find . $2 {} + | busybox sort"; }
list() { within $1 "-exec busybox stat -c '%n %F %a %s'"; }
sums() { within $1 "-type f -exec busybox sha256sum"; }
both() {
    timeout 60 kubectl cp "$1" "${2/@//k}" $3 >out1 2>err1; s1=$?
    timeout 60 $MCTL cp "$1" "${2/@//m}" $3 >out2 2>err2; s2=$?
    sed -i 's#/m#/k#g' out2 err2
    # On a busy machine kubectl may notice that its connection was closed, and logs that.
    sed -i '/websocket: close sent/d' err1
    cmp -s out1 out2 && cmp -s err1 err2 && [ $s1 = $s2 ] && tried="$tried $s1" && return
    echo "$*: status $s1 and $s2"; diff out1 out2; diff err1 err2
}
echo "== to"
both tree pod:@
both tree/ pod:@/renamed
both tree/big pod:@/file
both tree/big default/pod:@/
both tree/sub/deep/text pod:@/plain --no-preserve
both tree/big two-pods:@/x
both tree/big pod:@/none/x
both nothing pod:@/x
diff <(list /k) <(list /m) && echo $tried; tried=
# shellcheck disable=SC2094 # The first `sums` is a function.
sums /m >sums
sums /k | diff - sums
wc -l <sums
echo "== from"
mkdir k m
from() {
    (cd k && timeout 60 kubectl cp "$@" >../out1 2>../err1); s1=$?
    (cd m && timeout 60 $MCTL cp "$@" >../out2 2>../err2); s2=$?
    sed -i 's/kubectl/mctl/g; /websocket: close sent/d' out1 err1
    # On a busy machine kubectl may exit at the archive's end, before tar's remark has arrived.
    grep -q '^tar: removing' out1 err1 || sed -i '/^tar: removing/d' out2 err2
    cmp -s out1 out2 && cmp -s err1 err2 && [ $s1 = $s2 ] && tried="$tried $s1" && return
    echo "$*: status $s1 and $s2"; diff out1 out2; diff err1 err2
}
from pod:/m/tree tree
from pod:/m/file file
from pod:m/file relative
from pod:m/file .
from pod:m/file /proc/none/file
from -c nope pod:/m/file x
from nopod:/m/file x
from two:/etc two
from --retries=2 pod:/m/file retried
diff -r k m && echo $tried; tried=
find m/tree | sort | sed "s/nnn*/long/"
cmp tree/big m/file && cmp tree/big m/tree/big && cmp tree/big m/retried && echo whole
echo "== refused"
try cp; try cp a; try cp a b; try cp a:b c:d; try cp :a b; try cp a/b/c:d e; try cp "" a:b; try cp a: b
echo $tried
