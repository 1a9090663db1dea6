# shellcheck shell=bash
timeout 100 $M up $F --detach --sample --metrics-address 0.0.0.0 >/dev/null
k create serviceaccount prometheus >/dev/null
k create clusterrole prometheus --verb=get --resource=nodes/metrics --non-resource-url=/metrics,/metrics/slis,/flagz >/dev/null
k create clusterrolebinding prometheus --clusterrole=prometheus --serviceaccount=default:prometheus >/dev/null
k create ingress hello --rule='/*=hello:80' >/dev/null
k run limited --image=martlet.local/hello:1 --overrides='{"spec": {"containers": [{"name": "c",
    "image": "martlet.local/hello:1", "resources": {"limits": {"cpu": "100m"}},
    "readinessProbe": {"exec": {"command": ["busybox", "true"]}, "timeoutSeconds": 60}}]}}' >/dev/null
k wait --for=condition=Ready pod/limited --timeout=120s >/dev/null
until_true curl -sf 192.0.2.1/
until_true k exec limited -- busybox nslookup kubernetes.default.svc.cluster.local
token="Authorization: Bearer $(kubectl create token prometheus)"
ask() { curl -s -m 60 --cacert $D/data/pki/ca.crt "$@"; }
for place in $places; do
    url=${place/:\/\/:/://192.0.2.1:}
    echo "== $place"
    until_true ask -f -H "$token" $url
    ask -H "$token" $url | tee $D/page | sed -n 's/^# TYPE \([a-z_]*\) .*/\1/p' | xargs
    # Prometheus refuses a page that has a series twice.
    grep -v '^#' $D/page | sed 's/ [^ ]*$//' | sort | uniq -d | sed 's/^/twice:/'
done
until_true ask -f -H "$token" https://192.0.2.1:10257/flagz
until_true ask -f -H "$token" https://192.0.2.1:10259/flagz
until_true sh -c 'curl -s 192.0.2.1:10249/flagz | grep -x metrics-address=0.0.0.0'
echo "== access"
curl -s 192.0.2.1:10249/flagz | grep -e -dir=
for port in 10257 10259; do
    url=https://192.0.2.1:$port
    ask $url/healthz; echo
    ask $url/metrics | jq -r .message
    ask -H "Authorization: Bearer nonsense" $url/metrics | jq -r .message
    ask -H "Authorization: Bearer $(kubectl create token default)" $url/metrics | jq -r .code
done
curl -s -X POST 192.0.2.1:2381/v3/kv/range -d '{"key": "AA=="}'
