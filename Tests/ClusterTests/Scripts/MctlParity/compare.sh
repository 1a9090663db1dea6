# shellcheck shell=bash
# Runs each line of $D/table with kubectl, and with mctl behind a link of that name. Each has a namespace, a kubeconfig
# and a directory of its own. What differs between any two runs is masked: names, UIDs, versions, times and addresses.
REAL=$(command -v kubectl)
k apply -f - >/dev/null <<'YAML'
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: cats.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: cats, kind: Cat}
  versions:
  - name: v1
    served: true
    storage: true
    subresources: {status: {}}
    schema:
      openAPIV3Schema:
        type: object
        properties:
          spec: {type: object, x-kubernetes-preserve-unknown-fields: true, properties: {mood: {type: string, enum: [calm, wild]}}}
          status: {type: object, x-kubernetes-preserve-unknown-fields: true}
YAML
mkdir -p $D/files/{bin,data,maps/more}; cd $D/files || exit
cat > web.yaml <<'YAML'
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {app: web}}
spec:
  replicas: 0
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      schedulerName: nobody
      volumes: [{name: v, emptyDir: {}}]
      containers:
      - {name: a, image: "a:1", ports: [{containerPort: 80}, {containerPort: 443}], env: [{name: A, value: "1"}]}
      - {name: b, image: "b:1"}
YAML
sed 's/a:1/a:2/; /name: b/d; s/emptyDir: {}/configMap: {name: m1}/; s/name: A/name: B/' web.yaml > web2.yaml
for number in 1 2 10; do
    echo "---
{apiVersion: v1, kind: ConfigMap, metadata: {name: m$number, labels: {set: m, a.io/n: '$number'}}, data: {k: v$number}}" > maps/m$number.yaml
done
mv maps/m10.yaml maps/more
printf -- '---\n{apiVersion: example.com/v1, kind: Cat, metadata: {name: tom}, spec: {lives: 9, toys: [a, b]}}\n' > cat.yaml
printf 'one\n' > data/a.txt; printf '\377\0' > data/b.bin; printf '# comment\nA=1\n  B=x=y\n' > variables
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=a -keyout key -out certificate 2>/dev/null
request=$(openssl req -new -key key -subj /CN=a | base64 -w 0)
printf '#!/bin/sh\necho "plugin $*"; exit 3\n' > bin/kubectl-say-hi_there
printf '#!/bin/sh\nexec %s kustomize "$3"\n' $REAL > bin/kustomize
cat > bin/login <<'SH'
#!/bin/sh
echo "$KUBERNETES_EXEC_INFO" | jq --rawfile token "$TOKEN_FILE" '{apiVersion, kind, status: {$token}}'
SH
chmod +x bin/*
until_true k explain cats.spec
python3 -m http.server -b 127.0.0.1 8099 >/dev/null 2>&1 &

# shellcheck disable=SC2317 # The lines of the table call these functions.
run_table() (
    NS=$1; cp -r $D/files $D/$NS; cd $D/$NS || exit; ln -s $2 bin/kubectl; cp $KUBECONFIG config
    export KUBECTL_KYAML=true PATH=$PWD/bin:$PATH KUBECONFIG=$PWD/config
    { $REAL create namespace $NS; $REAL config set-context --current --namespace $NS; } >/dev/null
    until_true $REAL get serviceaccount/default configmap/kube-root-ca.crt
    k() { timeout 150 kubectl "$@"; }
    # yaml: prints what a command would send. stored: prints a part of what the server has. c: edits a second kubeconfig.
    yaml() { k --dry-run=client -o yaml "$@"; }
    stored() { $REAL get "$1" --show-managed-fields -o json | jq -S "$2"; }
    c() { k --kubeconfig other config "$@"; }
    # Compares that there is an error message, and not its wording.
    reworded() { "$@" 2> message; local status=$?; [ ! -s message ] || echo "a message" >&2; return $status; }
    # On a busy machine kubectl may notice that its WebSocket was closed, and logs that.
    while read -r line; do
        echo "\$ $line"; eval "$line" < /dev/null 2> errors; echo "[${PIPESTATUS[*]}]"; sed '/websocket: close sent/d; s/^/! /' errors
    done < <(grep -v '^#\|^$' $D/table) | sed -E "s/$NS/NS/g"'
        s/[0-9a-f]{8}-[0-9a-f-]{27}/UID/g; s/(resourceVersion\\?"?: ?\\?")[0-9]+/\1/g; s/(LIVE|MERGED)-[0-9]+/\1/g
        s/[0-9-]{10}[T ][0-9:.]{8,}Z?/TIME/g; s/\b10\.[0-9]+\.[0-9]+\.[0-9]+ */IP /g; s/\b([0-9]+[ms])+\b */AGE /g; s/AGE +/AGE /g' > $D/$NS.out
)
run_table side-k $REAL & first=$!
run_table side-m $MCTL; wait $first
echo "== differences"; diff -U 0 -F '^\$ ' $D/side-k.out $D/side-m.out
echo "== compared"; grep -c '^\$ ' $D/side-m.out
