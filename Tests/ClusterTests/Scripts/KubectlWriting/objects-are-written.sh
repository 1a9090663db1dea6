# shellcheck shell=bash
sed 's/replicas: 1/replicas: 2/' $D/web.yaml > $D/two.yaml
echo "== diff"
k diff -f $D/web.yaml; echo "status $?"
k diff -f $D/two.yaml | grep -E '^[-+]  replicas'; k get deploy web -o jsonpath='{.spec.replicas}'; echo
echo "== replace"
old=$(k get deploy web -o jsonpath='{.metadata.uid}')
k replace --force -f $D/two.yaml
[ "$(k get deploy web -o jsonpath='{.metadata.uid}')" != "$old" ] && echo "another uid"
# A status written between kubectl's read and its write is a conflict to `replace`, a change to `patch`.
settle; k replace -f $D/web.yaml; settle
echo "== patch"
k patch deploy web --type=merge -p '{"metadata":{"labels":{"a":"b"}}}'
k patch deploy web --type=merge -p '{"metadata":{"labels":{"a":"b"}}}'
k patch deploy web --type=json -p '[{"op":"test","path":"/metadata/labels/a","value":"b"},
    {"op":"remove","path":"/metadata/labels/a"}]'
k patch deploy web --type=json -p '[{"op":"remove","path":"/metadata/labels/none"}]'
k patch deploy web --type=strategic \
    -p '{"spec":{"template":{"spec":{"containers":[{"name":"c","env":[{"name":"A","value":"b"}]}]}}}}'
k get deploy web -o jsonpath='{.spec.template.spec.containers[*].image} {..env}'; echo
k patch deploy web --subresource=scale --type=merge -p '{"spec":{"replicas":2}}'
settle
k patch deploy web --subresource=status --type=merge -p '{"status":{"collisionCount":3},"spec":null}'
k get deploy web --subresource=status -o jsonpath='{.status.collisionCount} {.spec.replicas}'; echo
k get deploy web --subresource=scale -o jsonpath='{.kind} {.spec.replicas} {.status.selector}'; echo
echo "== watch"
k wait --for=jsonpath='{.status.readyReplicas}'=2 deploy/web --timeout=120s
k wait --for=delete pod/none --timeout=120s; k wait --for=create deploy/web --timeout=120s
k wait --for=condition=Progressing=False deploy/web --timeout=1s | head -1
timeout 120 kubectl get configmap -l pick=me --watch -o json > $D/watched & watch=$!
timeout 120 kubectl get configmap -l pick=me --watch --output-watch-events --no-headers > $D/events &
events=$!
k create configmap late --from-literal=a=b; k label configmap late pick=me
until_true grep -q late $D/watched; until_true grep -q late $D/events; k delete configmap late
until_true grep -q DELETED $D/events
kill $watch $events 2>/dev/null; grep -E '"(kind|a)"' $D/watched | head -2; cut -c1-15 $D/events
echo "== label"
k label deploy web tier=front; k label deploy web tier=back; k label deploy web tier=back --overwrite
k label deploy web tier-; k label deploy web 'bad key=1' | cut -c1-60
k annotate deploy web note=one; k annotate deploy web note=two --overwrite
k annotate deploy web --list | grep note; k annotate deploy web note-
echo "== edit"; export TMPDIR=$D
EDITOR='sed -i s/replicas:.*/replicas:\ 1/' k edit deploy web; EDITOR=true k edit deploy web
EDITOR='sed -i s/replicas:.*/replicas:\ -1/' k edit deploy web | sed 's,/tmp/.*yaml,FILE,'
echo "== kustomize"
mkdir $D/kustom; cp $D/web.yaml $D/kustom/
printf 'resources: [web.yaml]\nnamePrefix: x-\n' > $D/kustom/kustomization.yaml
k kustomize $D/kustom | grep name:; k apply -k $D/kustom; k delete -k $D/kustom
echo "== certificate"
openssl req -newkey rsa:2048 -nodes -keyout $D/bob.key -subj /CN=bob/O=dev -out $D/bob.csr 2>/dev/null
for name in bob eve; do
    printf '%s\n' 'apiVersion: certificates.k8s.io/v1' 'kind: CertificateSigningRequest' \
        "metadata: {name: $name}" "spec: {request: $(base64 -w0 $D/bob.csr), usages: [client auth]," \
        'signerName: kubernetes.io/kube-apiserver-client}' > $D/csr.yaml
    k create -f $D/csr.yaml
done
k get csr --no-headers | sed -E 's/ +[0-9]+s +/ AGE /'
k certificate approve bob; k certificate deny eve
issued() { k get csr bob -o jsonpath='{.status.certificate}' | grep -q .; }
until_true issued
k get csr bob -o jsonpath='{.status.certificate}' | base64 -d > $D/bob.crt
k --client-certificate=$D/bob.crt --client-key=$D/bob.key --kubeconfig=/dev/null \
    --server=https://127.0.0.1:6443 --insecure-skip-tls-verify auth whoami | sed -n 2,3p | tr -s ' '
k get csr --no-headers | sed -E 's/ +[0-9]+s +/ AGE /'
