# shellcheck shell=bash
# Command lines whose output, errors and exit status must be kubectl's. They run in order; compare.sh has the functions.

# Syntax
k get pods --nonsense
k get pods -Z
k get pods -n
k get pods --selector
k nonsense
k descibe pods 2>&1 | head -n 4
k get
k get nonsense
k -nkube-public get serviceaccounts -oname
k --namespace=kube-public -o name get sa
k get sa --no-headers=true
k get sa --no-headers=false
k get sa -l '' -o=name
k say hi-there you --loud
k plugin list --name-only

# Generators
yaml create namespace a
k create ns a --dry-run=client -o json
k create ns a --dry-run=server
k create ns default
KUBECONFIG=/dev/null yaml create deployment a --image=r.example.com/x/a-b:1 --replicas 3 --port 80 -- sleep -x 1
yaml create deploy a --image a,b -n other
k create deploy a --image a --dry-run=client -o json
yaml create job a --image a -- date
k create job a
yaml create cronjob a --image a --schedule '*/5 * * * *' --restart Never -- date
k create cj yearly --image a --schedule '0 0 29 2 *'
yaml create job a --from cronjob/yearly
yaml create configmap a --from-literal a=b=c --from-literal 'd=e,f' --from-literal empty=
yaml create cm a --from-file data
yaml create cm a --from-file k=data/a.txt --from-file variables
yaml create cm a --from-env-file variables
k create cm a --from-literal a
k create cm a --from-file missing
reworded k create cm a --from-literal a=1 --from-literal a=2
k create cm made --from-literal a.b=1 --from-literal c=2 -o yaml
k create cm made
k create secret generic s --from-literal password=secret
k create secret generic s
yaml create secret generic a --type example.com/t --from-file data
yaml create secret tls a --cert certificate --key key
reworded k create secret tls a --cert key --key key
yaml create secret docker-registry a --docker-server r.example.com --docker-username u --docker-password p --docker-email e
yaml create service clusterip a --tcp 80:8080,443:https
yaml create svc clusterip a --clusterip None
yaml create svc nodeport a --tcp 80 --node-port 30001
yaml create svc loadbalancer a --tcp 80:81
yaml create svc externalname a --external-name example.com
k create svc clusterip a
yaml create ingress a --class c --rule 'a.com/x*=s:80,tls=t' --rule a.com/=s:http --rule 'b.com/*=s:1,tls=t' --annotation a=b
yaml create ing a --default-backend s:80
k create ingress a --rule nonsense
yaml create quota a --hard cpu=1,memory=1024Mi --scopes NotBestEffort
yaml create priorityclass a --value -5 --description d --global-default
yaml create pdb a --selector app=a --min-available 50%
yaml create pdb a --selector app=a --max-unavailable 1
k create pdb a --selector app=a
k create serviceaccount robot
k create sa robot
yaml create role a --verb get,list --resource po,pods/log,deployments.apps --resource-name x
yaml create role a --verb '*' --resource '*.*'
reworded k create role a --verb get --resource nonsense
k create role a --resource pods
k create role deployer --verb get,create,patch --resource configmaps
yaml create clusterrole a --verb get --non-resource-url /logs --resource nodes
yaml create clusterrole a --aggregation-rule a=b
k create rolebinding deployer --role deployer --serviceaccount $NS:robot --user ada --group staff -o yaml
k create rolebinding a
yaml create clusterrolebinding a --clusterrole view --user a --user b
k create token robot --duration 10m --audience a -o jsonpath='{.spec.expirationSeconds} {.spec.audiences}'
k create token nobody
k create token robot > ./token
yaml run a --image a
yaml run a --image a --restart Never --env A=b --port 80 -l a=b --annotations c=d --privileged -- x -y
yaml run a --image a --command --image-pull-policy Never -- sh -c date
yaml run a --image a --overrides '{"spec": {"nodeName": "n"}}'
yaml run a --image a --port 80 --expose | uniq
k run a --image a --rm
k run a --image a -t
k run a --image a --dry-run=server
k run talker --image martlet.local/hello:1 --restart Never --command -- sh -c 'echo one; echo two; echo three'
echo hello | k run reader --image martlet.local/hello:1 --restart Never -iq --rm --command -- sh -c 'cat; exit 4'

# Files
k apply -f web.yaml --dry-run=client
yaml apply -f web.yaml
k apply -f web.yaml --dry-run=server
k apply -f web.yaml
k apply -f web.yaml
k rollout status deploy/web | tail -n 1
k diff -f web.yaml
k diff -f web2.yaml
k diff -f cat.yaml
k diff -f missing.yaml
k apply -f web2.yaml && stored deploy/web '.spec, ([.metadata.managedFields[].manager] | sort)'
k apply -f - < web.yaml && stored deploy/web .spec
k apply -f maps
k apply -Rf maps -o name
k apply -f maps -o yaml
k apply -f maps -l a.io/n=2
k apply -f maps -l no=thing
k apply -f http://127.0.0.1:8099/maps/m1.yaml
reworded k apply -f http://127.0.0.1:8099/missing.yaml
k apply
k apply -f missing.yaml
k apply -f cat.yaml
sed 's/lives: 9/mood: calm/; s/, b//' cat.yaml | k apply -f - && stored cat/tom .spec
k apply --server-side -f cat.yaml && stored cat/tom .spec
sed s/9/8/ cat.yaml | k apply --server-side --field-manager other -f -
sed s/9/8/ cat.yaml | k apply --server-side --field-manager other --force-conflicts -f -
k apply -f cat.yaml --force-conflicts
k apply -f cat.yaml --server-side --dry-run=client
sed 's/m1/odd/; s/ data:/ date:/' maps/m1.yaml | k apply --dry-run=server -f -
sed 's/m1/odd/; s/ data:/ date:/' maps/m1.yaml | k apply --dry-run=server --validate=warn -f -
sed 's/m1/odd/; s/ data:/ date:/' maps/m1.yaml | k apply --dry-run=server --validate=false -f -
sed 's/m1,/m1, namespace: a,/' maps/m1.yaml | k apply -n b -f -
sed 's/k: v1/k: w/' maps/m1.yaml | k apply --as ada -f -
k apply --as ada -f web.yaml
yaml create cm made --from-literal a.b=1 | k apply -f -
yaml create secret generic s --from-literal password=other | k diff -f -
reworded k apply -f maps --prune
# Before 1.36, kubectl compared nothing in such a dry run.
k apply -f maps --prune -l set=m --dry-run=client 2>/dev/null | sed s/unchanged/configured/
k apply -f maps --prune -l set=m --prune-allowlist core/v1/Secret
k apply -f maps --prune -l set=m 2>/dev/null
k create -f maps/more --save-config -o yaml
k create -f maps
k create -f web.yaml --dry-run=client
k replace -f maps/m1.yaml
k replace -f cat.yaml && stored cat/tom .spec
k replace --force -f maps/m2.yaml
sed s/m1/m3/ maps/m1.yaml | k replace -f -
echo '{"metadata": {"name": "raw"}}' | k create --raw /api/v1/namespaces/$NS/configmaps -f - | jq .metadata.name
echo '{resources: [m10.yaml], namePrefix: x-}' > maps/more/kustomization.yaml; k apply -k maps/more
k kustomize maps/more
k delete -k maps/more

# Reading
k get cm
k get cm --chunk-size 2
k get cm,sa
k get cm,sa --no-headers
k get cm m1 missing m2
k get cm missing --ignore-not-found -o yaml
k get cm missing -n missing
k get cm -l no=thing
k get cm -l no=thing -o json
k get pv
k get cm --field-selector a=b
k get cm -L set,a.io/n --show-labels
k get cm --sort-by .metadata.name
k get cm -l set --sort-by '{.data.k}' -o name
k get cm -l set --sort-by 'metadata.labels.a\.io/n' --show-kind
k get deploy -o wide
k get cats
k get -f maps -o name
k get cm m1 -o json
k get cm m1 m2 -o yaml
k get -f web.yaml -o kyaml | sed '/^  status/,$d'
k create cm a --from-literal $'no=a\n  "b"\n\n\tc\n' --from-literal $'1=a\nb' --from-literal a.b-= --dry-run=client -o kyaml
k get cm m1 -o yaml --show-managed-fields
k get deploy web --subresource scale -o yaml
k get cm m1 -A
k get cm m1 -l a=b
k get cm -o nonsense
k -s http://127.0.0.1:8099 get --raw /data/a.txt
k get --raw /readyz
k get --raw /apis/example.com/v1
k get cm -o jsonpath='{.items[*].metadata.name}'
k get cm -o jsonpath='{range .items[*]}{.metadata.name}{"\t"}{.data.k}{"\n"}{end}'
k get cm -o jsonpath='{.items[?(@.data.k=="v2")].metadata.name}'
k get cm -o jsonpath='{.items[-1:].metadata.name} and {.items[1:3].kind}'
k get cm m1 -o jsonpath='{.metadata.labels} {.metadata.labels.a\.io/n} [{.missing}]'
k get cm m1 -o jsonpath="{.metadata['name', 'namespace']}{'\n'}"
k get deploy web -o jsonpath='{.spec..image} {.spec.replicas}'
k get deploy web -o jsonpath='{range .spec..containers[*]}{.name}:{range .ports[*]} {@.containerPort}{end};{end}'
k get cat tom -o jsonpath-as-json='{.spec.toys[*]}'
k get cat tom -o jsonpath --template '{.spec}'
reworded k get cm -o jsonpath='{.items['
k get cm -o jsonpath
reworded k get cm -o jsonpath='{.items[99]}'
k get cm -o custom-columns=NAME:.metadata.name,K:data.k,LABELS:.metadata.labels
k get deploy web --no-headers -o custom-columns='I:.spec..image,R:{.spec.replicas}'
printf 'A  B\nkind  spec.toys\n' > columns; k get cats -o custom-columns-file=columns
k get cm -o custom-columns=NAME
k get cm -o go-template='{{range .items}}{{.metadata.name}} {{.data.k}}{{"\n"}}{{end}}'
k get secret s -o go-template='{{range $k, $v := .data}}{{$k}}={{$v | base64decode}}{{end}}'
k get cm m1 --template '{{index .metadata.labels "a.io/n"}} {{len .metadata.labels}} {{.data}}'
k get cat tom --template '{{if gt .spec.lives 9}}a{{else if and .spec.toys (eq .kind "Dog" "Cat")}}b{{else}}c{{end}}'
k get cat tom --template '{{printf "%-6s|%3d|%q|%v" .kind .spec.lives .kind .spec.toys}} {{print 1 2 "a"}}'
k get cat tom --template 'a  {{- with .spec}} {{$.kind}} {{slice .toys 1}} {{end -}}  b{{/* c */}}{{or .no "d"}}'
k get cat tom --template '{{$n := 0}}{{range $i, $_ := .spec.toys}}{{if $i}}{{break}}{{end}}{{$n = .}}{{end}}{{$n}}'
k get cat tom --template '{{define "t"}}<{{.}}>{{end}}{{template "t" .kind}} {{exists . "spec" "no"}} {{not .no}}'
reworded k get cat tom --template '{{if .a}}'
reworded k get cat tom --template '{{nonsense}}'
k describe cm m1
k describe cm -l set --show-events
k describe servicecidr/kubernetes ip/10.96.0.1 --show-events=false
k describe role dep | grep .
k describe cm -l no=thing

# Changing
k label cm m1 a=b
k label cm m1 a=b
k label cm m1 a=c
k label cm m1 a=long --overwrite
k label cm m1 --list | sort
k label cm m1 a-
k label cm m1 a-
k label cm -l set x=y --dry-run=server
k label -f maps/m1.yaml --local x=y -o yaml
k label cm a=b
k annotate cm m1 note='a b' -o jsonpath='{.metadata.annotations}'
k annotate cm m1 note=c
k annotate cm m1 x=y --resource-version 1
k annotate cats --all a=b && stored cat/tom '[.metadata.managedFields[].manager] | sort'
k patch cm m1 -p '{"data": {"n": "1"}}'
k patch cm m1 -p 'data: {"n": "1"}'
k patch cm m1 --type json -p '[{"op": "remove", "path": "/data/n"}]' -o jsonpath='{.data}'
k patch cm m1 --type other -p '{}'
k patch cat tom -p '{}'
k patch cat tom --subresource status --type merge -p '{"status": {"conditions": [{"type": "Fed", "status": "True"}]}}'
k patch -f web.yaml --local -p '{"spec": {"template": {"spec": {"containers": [{"name": "b", "image": "c"}]}}}}' -o yaml
KUBE_EDITOR='sed -i s/v2/v3/' k edit cm m2 && stored cm/m2 .data
KUBE_EDITOR='sed -i s/True/Unknown/' k edit cat tom --subresource status && stored cat/tom .status
KUBE_EDITOR='sed -i s/Unknown/True/' k edit cat tom --subresource status
KUBE_EDITOR=true k edit cm m2
k set image deploy/web a=a:3
k set image deploy/web a=a:3
k set image deploy web '*=z' --dry-run=server -o jsonpath='{.spec..image}'
k set image deploy/web c=z
k set image -f web.yaml --local b=z -o yaml
k set image cronjob --all yearly=z
k set env deploy/web B=2 A- -c a
k set env deploy/web --from secret/s --prefix DB_ 2>/dev/null
k set env deploy/web --list
k set resources deploy web -c b --limits cpu=1,memory=1Gi --requests cpu=100m
k set serviceaccount deploy web robot && stored deploy/web .spec
k set subject rolebinding deployer --user bob --group staff && stored rolebinding/deployer .subjects
yaml expose deploy web
yaml expose deploy/web --port 8080 --target-port http --name x --type NodePort --protocol UDP -l a=b
k expose deploy web --port 80
yaml expose service web --name x --cluster-ip None
k expose pod talker
k expose cm m1
k set selector service web app=a,b=c && stored service/web .spec.selector
k scale deploy web --replicas 1 --dry-run=client
k scale deploy web --replicas 1 --current-replicas 5
k scale -f web.yaml --replicas 1 --timeout 2m && stored deploy/web .spec.replicas
k scale deploy --all --replicas 0
k scale deploy -l no=thing --replicas 0
yaml autoscale deploy web --min 2 --max 3 --cpu-percent 50
yaml autoscale deploy web --max 3 --cpu 250 --memory 60%
yaml autoscale deploy web --max 3 --cpu 70% --memory 1024Mi
k autoscale deploy web --max 3 --cpu much
k autoscale deploy web --max 3 --dry-run=server
k rollout pause deploy/web
k rollout resume deploy/web
k rollout restart deploy -l app=web
echo '{"apiVersion": "v1", "kind": "Node", "metadata": {"name": "'$NS'"}}' | k create -f -
k taint node $NS a=b:NoSchedule c:NoExecute
k taint node $NS a=c:NoSchedule
k taint node $NS a=c:NoSchedule --overwrite -o jsonpath='{.spec.taints[?(@.key=="a")]}'
k taint node $NS a- c:NoExecute-
k taint node $NS a-
k taint node $NS a=b:Never
k drain $NS --dry-run=client
k cordon $NS
k uncordon $NS --dry-run=server

# Waiting, logs and events
k wait pod/talker --for jsonpath='{.status.phase}=Succeeded' --timeout 2m
k wait cat tom --for condition=fed
reworded k wait cats --all --for condition=Fed=False --timeout 1s
k wait cat/tom --for 'jsonpath={.status.conditions[?(@.type=="Fed")].status}=True' -o name
k wait cat/tom --for 'jsonpath={.spec.lives}' --timeout 0
k wait cat/tom --for create
k wait cat/missing --for delete
k wait cat/missing --for condition=Fed
k wait cats -l no=thing --for condition=Fed
k wait cat/tom --for nonsense
k logs talker
k logs talker --tail 1 --timestamps
k logs pod/talker --tail -1 --limit-bytes 5 --since 1h
k logs talker --prefix --all-containers
k logs -l run=talker --tail 2
k logs -l run=talker -f
k logs -l no=thing
k logs missing
k get pod talker --subresource resize -o name
k events --for pod/talker --no-headers | grep Started | tr -s ' '
k events --for pod/talker --types Warning
k events --types Other

# Access
k auth can-i get pods
k auth can-i delete cm/m1 --as ada
k auth can-i patch configmaps --as eve --as-group staff -q
k auth can-i get /healthz --as ada
k auth can-i list nodes --as ada
k auth can-i get nonsense
k auth can-i --list --as ada
k auth whoami --as ada --as-group a --as-uid 7
k auth whoami -o jsonpath='{.status.userInfo.username}'
k get pods --as ada
jq -n --arg name $NS --arg request $request '{apiVersion: "certificates.k8s.io/v1", kind: "CertificateSigningRequest", metadata: {$name}, spec: {$request, signerName: "a.io/b", usages: ["client auth"]}}' | k create -f -
k certificate approve $NS && stored csr/$NS .status
k certificate deny $NS

# Discovery
k api-versions
k api-resources
k api-resources --api-group apps -o wide
k api-resources --namespaced=false --verbs list,delete -o name
k api-resources --categories all --sort-by kind --no-headers
k cluster-info | grep running
# kubectl warns if it is two versions older than the server.
k version -o json 2>/dev/null | jq .serverVersion
k explain cats
k explain cats.spec.mood
k explain cats --recursive
k explain leases.spec
k explain lease.metadata.ownerReferences --api-version coordination.k8s.io/v1
k explain cats.nonsense

# Kubeconfig
k config current-context
k config view
k config view --minify --raw -o jsonpath='{..certificate-authority-data}' | base64 -d > ca.crt
c set-cluster a.b --server https://127.0.0.1:6443 --certificate-authority ca.crt --embed-certs
c set-cluster loose --server https://127.0.0.1:6443 --insecure-skip-tls-verify=true
c set-credentials plain --token wrong
c set-credentials pair --client-certificate certificate --client-key key --embed-certs
c set-context one --cluster a.b --user plugin
c set-context two --cluster loose --user plain --namespace x
c current-context
c use-context three
c use-context one
c set-context --current --namespace $NS
c get-contexts
c get-contexts -o name
c get-clusters | sort
c get-users
c view --minify --context two
c set-credentials plugin --exec-command login --exec-api-version client.authentication.k8s.io/v1 --exec-interactive-mode Never --exec-env TOKEN_FILE=token
k --kubeconfig other get cm m1
k --kubeconfig other --context two get --raw /api
k --kubeconfig other --context three get pods
k --kubeconfig missing get pods
KUBECONFIG=/dev/null k -s https://127.0.0.1:6443 --certificate-authority ca.crt --token "$(cat token)" get cm m1 -n $NS --request-timeout 90
reworded k -s https://127.0.0.1:1 get pods
KUBECONFIG=config:other k config set-context two --namespace y
KUBECONFIG=config:other k config view --flatten
c rename-context one first
c set clusters.a.b.proxy-url http://proxy.example.com
c unset contexts.two.namespace
touch other.lock; c delete-user pair; rm other.lock
c delete-user pair
c delete-cluster missing
c delete-context first && cat other config

# Deleting
k delete cm -l ' '
sed 's,m1,/,' maps/m1.yaml | reworded k delete -f -
sed 's/m1,/m1, namespace: 1,/' maps/m1.yaml | reworded k delete -f -
reworded k delete -f data
reworded k apply -f maps/m1.yaml, --prune -l set=m >/dev/null
reworded k create clusterrole a --aggregation-rule=
k get cm -o name
echo | k delete -i cm m1
echo y | k delete -i cm made
k delete cm m1 --dry-run=client
k delete cm m1 --dry-run=server
k delete cm m1 missing
k delete -f maps
k delete -f maps --ignore-not-found
k delete cm -l set -o name
k delete cm -l set
k delete cm
k delete cats --all --cascade=foreground --timeout 2m
k delete deploy/web service/web --wait=false
k delete pod talker --force --grace-period 0
