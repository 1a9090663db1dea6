# shellcheck shell=bash
echo '{apiVersion: martlet.io/v1, kind: ClusterConfiguration,
    ingress: {accessLog: true, trustedProxies: [192.0.2.1/32]}}' > $D/config.yaml
timeout 100 $M up $F --config $D/config.yaml --detach --sample > $D/up 2>&1 || { cat $D/up; exit; }
get() { curl -sf -m 60 -o /dev/null --noproxy '*' -H "Host: $1.test" -H 'X-Forwarded-For: 203.0.113.9' 192.0.2.1/$2; }
k create service externalname far --external-name hello.default.svc.cluster.local >/dev/null
for name in hello far; do k create ingress $name --rule "$name.test/*=$name:80" >/dev/null; done
until_true get far '?far'; until_true get hello '?near'
echo "== log"
last() { $MCTL logs $1 --tail 1 | cut -d ' ' -f 1,7,9 | grep "$2 200"; }
eventually last ingressclass/martlet near; eventually last ingress/far far
echo "== followed"
$MCTL logs ingress/far -f --tail 1 > $D/followed & follower=$!
until_true grep far $D/followed; get far '?later'; until_true grep later $D/followed; kill $follower
cut -d ' ' -f 7 $D/followed
echo "== scaled"
until [ -e $D/enough ]; do get far ''; sleep 0.05; done & load=$!
k create -f - >/dev/null <<< '---
    {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: hello}, spec: {maxReplicas: 4,
        scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: hello}, metrics: [{type: Object, object: {
            describedObject: {apiVersion: networking.k8s.io/v1, kind: Ingress, name: far},
            metric: {name: requests-per-second}, target: {type: AverageValue, averageValue: 10m}}}]}}'
told() { k describe hpa hello | grep -o 'New size: 4'; }; eventually told; touch $D/enough; wait $load
echo "== replaced"
kill -9 $(cat $D/state/ingress/haproxy.pid)
eventually eval "k get events -A | grep -o -m 1 IngressProxyReplaced"
echo "== reset"; $M reset $F | tail -n 1
