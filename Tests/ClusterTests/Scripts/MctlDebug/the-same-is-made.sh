# shellcheck shell=bash
cat > $D/rich.yaml <<'YAML'
apiVersion: v1
kind: Pod
metadata: {name: rich, labels: {app: rich}, annotations: {note: kept}}
spec:
  terminationGracePeriodSeconds: 1
  initContainers: [{name: i, image: "martlet.local/hello:1", command: [sh, -c, "true"]}]
  containers:
  - name: c
    image: martlet.local/hello:1
    command: [sh, -c, "while true; do sleep 1; done"]
    args: [x]
    livenessProbe: {exec: {command: [busybox, "true"]}, timeoutSeconds: 60}
    readinessProbe: {exec: {command: [busybox, "true"]}, timeoutSeconds: 60}
    startupProbe: {exec: {command: [busybox, "true"]}, periodSeconds: 1, timeoutSeconds: 60}
    securityContext: {capabilities: {add: [CHOWN]}}
YAML
k apply -f $D/rich.yaml >/dev/null; k wait --for=condition=Ready pod/rich --timeout=120s >/dev/null
printf '{"env":[{"name":"X","value":"y"}],"securityContext":{"runAsUser":0}}' > $D/custom.json
# Shows what matters of a pod, or compares the containers or pods that either program has made.
cat > $D/spec.py <<'PY'
import json, re, sys
what = sys.argv[1]; data = json.load(sys.stdin)
def text(value):
    text = json.dumps(value, sort_keys=True)
    made = "kube-api-access-[a-z0-9]{5}|debugger-[a-z0-9]{5}|\"name\": \"[km](-[a-z]+)?\""
    return re.sub(made, "NAME", text)
def pod(data):
    spec = dict(data["spec"])
    if what == "copy": spec.pop("nodeName", None)
    m = data["metadata"]
    # kubectl 1.34 does not label the pods for nodes yet.
    if what == "nodes": m.pop("labels", None)
    return text([spec, m.get("labels"), m.get("annotations")])
def pairs(texts, word):
    texts = sorted(texts)
    ones, others = texts[::2], texts[1::2]
    for one, other in zip(ones, others):
        if one != other: print(one); print(other)
    print(len(texts), word + ",", sum(a == b for a, b in zip(ones, others)), "pairs")
if what == "copy": print(pod(data))
elif what == "ephemeral":
    # The last ones bear names that were made up.
    made = data["spec"]["ephemeralContainers"]
    pairs([text(c) for c in made], "containers")
else: pairs([pod(p) for p in data["items"] if p["metadata"]["name"].startswith("node-debugger")], "pods")
PY
image=martlet.local/hello:1 node=$(kubectl get nodes -o jsonpath='{.items[0].metadata.name}')
# Debugs by either program, under names that begin with k and m, and compares what comes of it.
both() {
    timeout 60 kubectl debug "${@//@/k}" </dev/null >$D/out1 2>$D/err1 & local one=$!
    timeout 60 $MCTL debug "${@//@/m}" </dev/null >$D/out2 2>$D/err2; s2=$?; wait $one; s1=$?
    sed -Ei 's/debugger-[a-z0-9]{5}\.$/debugger-ID./' $D/out1 $D/out2
    sed -i 's/is deprecated and .*/is deprecated/' $D/err1 $D/err2
    cmp -s $D/out1 $D/out2 && cmp -s $D/err1 $D/err2 && [ $s1 = $s2 ] && return
    echo "$*: status $s1 and $s2"; diff $D/out1 $D/out2; diff $D/err1 $D/err2
}
made() { kubectl get $1 -o json | python3 $D/spec.py $2; }
# Only the specs of the copies are compared: they need not run.
k cordon $node >/dev/null
echo "== copies"
for profile in $profiles; do
    both rich --copy-to=@-$profile --profile=$profile --image=$image -c d --env=A=b -- sh -c 'exit 0'
    diff <(made pod/k-$profile copy) <(made pod/m-$profile copy)
done
both rich --copy-to=@-set --set-image="*=$image,c=other:1" --profile=general --same-node
diff <(made pod/k-set copy) <(made pod/m-set copy)
both rich --copy-to=@-keep --image=$image --profile=general --keep-labels --keep-annotations \
    --keep-liveness --share-processes=false --keep-init-containers=false --arguments-only -- a b
diff <(made pod/k-keep copy) <(made pod/m-keep copy)
both rich --copy-to=@-change -c c --profile=sysadmin -- sleep 9
diff <(made pod/k-change copy) <(made pod/m-change copy)
both rich --copy-to=@-custom --image=$image --profile=general --custom=$D/custom.json
diff <(made pod/k-custom copy) <(made pod/m-custom copy)
both @-change --copy-to=@-replaced --replace --image=$image --profile=general
k get pod k-change m-change | sort
echo "== ephemeral"
for profile in $profiles; do
    both rich --profile=$profile --image=$image -c @-$profile --target=c --env=A=b -- sh -c 'exit 0'
done
both rich --image=$image --profile=general --custom=$D/custom.json
made pod/rich ephemeral
echo "== node"
for profile in $profiles; do
    both node/$node --profile=$profile --image=$image -c @ --quiet -- sh -c 'exit 0'
done
kubectl get pods -o json | python3 $D/spec.py nodes
echo "== attached"
# The end of the input would end the session.
mkfifo $D/attached; exec 9<>$D/attached
for program in kubectl $MCTL; do
    for words in 'read x; echo got $x' 'read x; sleep 1; echo slow $x'; do
        echo typed >&9; timeout 120 $program debug rich -i --quiet --profile=general \
            --image=$image -- sh -c "$words" <&9 2>/dev/null
        echo "status $?"
    done
done
# The default profile is that of kubectl 1.36, so it is named.
refused() { try debug --profile=general "$@"; }
echo "== refused"; tried=
refused
refused rich
refused rich --image=A
refused rich --image=a --set-image=b=c
refused rich --image=a --replace
refused rich --image=a --same-node
refused rich --copy-to=x
refused rich --copy-to=x -- ls
refused rich --copy-to=x --image=a --target=c
refused rich --image=a -t
try debug rich --image=a --profile=none
refused rich --image=a --image-pull-policy=Some
refused nopod --image=a
refused deploy/hello --image=a
refused rich --image=a --custom=$D/none
refused rich --image=a -c c
refused rich --attach --copy-to=x -- ls
refused node/none --image=a
echo $tried
