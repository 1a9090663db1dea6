# shellcheck shell=bash
# $TESTS is the folder of the cluster tests.
timeout 100 $M up $F --detach --sample --kube-apiserver-arg dashboard=true >/dev/null
# shellcheck source=/dev/null
. $TESTS/Scripts/Dashboard/shop.sh > $D/shop.out < /dev/null || cat $D/shop.out
echo "== failures"
MCTL=$MCTL TMPDIR=$D /usr/bin/python3 -B -m unittest discover -s $TESTS/Browser > $D/browser.out 2>&1 < /dev/null || cat $D/browser.out
echo "== outcome"; tail -n 1 $D/browser.out
