# shellcheck shell=bash
timeout 100 $M up $F --detach
until_true k get serviceaccount default
until_true k apply --server-side -f $manifests
k apply --server-side --force-conflicts --subresource status -f $manifests
compare() { diff <(k describe $1) <($MCTL describe $1 2>&1); }
objects=$(k get -f $manifests -o name | grep -v ^Warning)
echo "== count"; wc -w <<< "$objects"
# A controller may write between the two looks.
echo "== differences"; for object in $objects; do eventually compare $object; done
echo "== port"; timeout 120 $MCTL proxy --port 99999 2>&1
