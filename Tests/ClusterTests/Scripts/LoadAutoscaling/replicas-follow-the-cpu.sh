# shellcheck shell=bash
k set resources deploy web --requests cpu=10m --limits cpu=50m >/dev/null; settle
k autoscale deploy web --min 2 --max 5 --cpu 50% >/dev/null
k patch hpa web -p '{"spec":{"behavior":{"scaleDown":{"stabilizationWindowSeconds":30}}}}' >/dev/null
has() { [ "$(k get deploy web -o jsonpath='{.status.readyReplicas}')" = $1 ]; }
echo "== scaled"
until_true has 2 && echo 2; pod=$(k get pods -o name | head -n 1)
k exec $pod -- sh -c 'while [ ! -e /tmp/enough ]; do :; done' & load=$!
until_true has 5 && echo 5
k exec $pod -- sh -c ': > /tmp/enough'; wait $load
until_true has 2 && echo 2
k describe hpa web | grep -o 'New size: 2; .*'
