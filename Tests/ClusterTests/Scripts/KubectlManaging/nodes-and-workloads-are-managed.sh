# shellcheck shell=bash
hide() { sed "s/$node/NODE/"; }
echo "== taint"
k taint node $node key=value:NoSchedule | hide; k taint node $node key=value:NoSchedule | hide
k taint node $node key=other:NoSchedule --overwrite | hide
k taint node $node key:NoSchedule- | hide
echo "== drain"
k cordon $node | hide; k cordon $node | hide
k get nodes --no-headers | grep -oE 'Ready,SchedulingDisabled'
k uncordon $node | hide
k drain $node --ignore-daemonsets --force --timeout=120s | grep -cE '^(evicting )?pod.*web'
pending() { k get pods --no-headers -l app=web | grep -oE '0/1 +Pending'; }; eventually pending
k uncordon $node | hide; k rollout status deploy/web --timeout=120s | tail -1
echo "== scale"
k scale deploy web --current-replicas=5 --replicas=1; k scale deploy web --replicas=2
k rollout status deploy/web --timeout=120s | tail -1
echo "== set"
# Of two changes that the controller sees at once it makes one revision.
revision() { k rollout history deploy/web | grep "^$1 "; }
k set resources deploy web --limits=memory=64Mi --requests=cpu=10m; until_true revision 2
k set env deploy/web A=b; k set env deploy/web --list | tail -1; until_true revision 3
k set image deploy/web c=martlet.local/hello:none; until_true revision 4
k set serviceaccount deploy web default; until_true revision 5
echo "== rollout"
k rollout pause deploy/web; k rollout pause deploy/web
k rollout resume deploy/web
k rollout undo deploy/web --to-revision=1; until_true revision 6
k rollout status deploy/web --timeout=120s | tail -1
k rollout restart deploy/web; until_true revision 7
k rollout status deploy/web --timeout=120s | tail -1
k rollout history deploy/web | tail -2
echo "== expose"
k expose deploy web --port=80 --target-port=8080
eventually curl -fs --max-time 2 $(k get service web -o jsonpath='{.spec.clusterIP}') | grep -o '^web'
k run one --image=martlet.local/hello:1 --port=8080 --expose --labels=run=one
k run dry --image=x --dry-run=server -o name
k autoscale deploy web --min=1 --max=3 --cpu=50%
# The number of replicas depends on whether the controller has looked yet.
k get hpa --no-headers | sed -E 's/ +[0-9]+ +[0-9]+s$//'
echo "== create"
k create job now --image=martlet.local/hello:1 -- echo hi
# A run that fell due would be a third job to delete.
k create cronjob seldom --image=martlet.local/hello:1 --schedule='0 0 29 2 *' -- echo hi
k create job again --from=cronjob/seldom
k wait --for=condition=complete job/now job/again --timeout=120s
k create quota few --hard=pods=20; k create role r --verb=get --resource=pods
k create rolebinding r --role=r --user=ann; k set subject rolebinding r --user=bob
eventually k auth can-i get pods --as=bob
k create ingress in --rule=foo.com/bar=svc:80; k create priorityclass high --value=10
k create poddisruptionbudget calm --min-available=1 --selector=app=none
k create service externalname away --external-name=a.b
k create secret docker-registry key --docker-username=u --docker-password=p
echo "== delete"
k delete deploy web --now; k delete pod one --grace-period=0 --force | tail -1
k delete jobs --all; k delete service,hpa -l none
completed() { k events --for job/now --types=Normal | grep -c Completed; }; eventually completed
