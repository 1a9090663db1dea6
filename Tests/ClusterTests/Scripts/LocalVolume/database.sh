# shellcheck shell=bash
timeout 100 $M up $F --detach --sample >/dev/null
k delete deploy/hello service/hello --now >/dev/null
make <<'YAML'
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  replicas: 3
  serviceName: db
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      terminationGracePeriodSeconds: 1
      securityContext: {runAsUser: 999, fsGroup: 2000}
      containers:
      - name: c
        image: martlet.local/hello:1
        command: [sh, -c, "trap exit TERM; echo $HOSTNAME >> /data/log; sleep 1000 & wait"]
        volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
  - metadata: {name: data}
    spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
YAML
# Each member has its own lines, one for each of its starts.
starts() {
    for member in db-0 db-1 db-2; do
        [ "$(k exec $member -- cat /data/log | grep -cx $member)" = $1 ] || return 1
    done
    echo $1 starts
}
echo "== fresh"; eventually starts 1 || k get events
k exec db-0 -- ls -ln /data/log | awk '{ print $3 ":" $4 }'
k get pvc --no-headers | awk '{ print $1, $2, $4, $5, $6 }'
echo "== pods deleted"; k delete pods -l app=db >/dev/null; eventually starts 2
echo "== killed"
kill -9 $(cat $D/state/martlet.pid); until_true flock -n $D/state/martlet.pid true
timeout 100 $M up $F --detach >/dev/null; eventually starts 2
k delete pods -l app=db >/dev/null; eventually starts 3
echo "== restarted"
$M stop --all $F >/dev/null; findmnt -rno TARGET | grep "^$D/"; rm -rf $D/state
# After a reboot, this makes the state directory anew.
$M stop --all $F >/dev/null
timeout 100 $M up $F --detach >/dev/null; eventually starts 4
echo "== reset"
$M reset --delete-volumes $F | grep -E 'persistent|Nothing' | sed "s,$D,,"; ls $D/data 2>/dev/null
