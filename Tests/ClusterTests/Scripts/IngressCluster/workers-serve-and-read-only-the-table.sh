# shellcheck shell=bash
$M up $F --nodes 2 --sample > $D/up 2>&1 || { cat $D/up; exit; }
k create ingress hello --default-backend hello:80 >/dev/null
echo "== served"
for node in 11 12; do eventually curl -sf -o /dev/null -w '%{http_code}\n' 172.30.0.$node; done
echo "== status"; eventually eval "k get ingress hello -o jsonpath='{..ip}' | grep ' '"
echo "== leader"; k -n kube-system get lease martlet-ingress -o jsonpath='{.spec.holderIdentity}'; echo
echo "== rights"
for request in {watch,update}' secrets/martlet-ingress' 'list secrets' 'get secrets/other'; do
    k auth can-i $request -n kube-system --as system:node:node-2 --as-group system:nodes | cut -d ' ' -f 1
done
