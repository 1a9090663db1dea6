# shellcheck shell=bash
# Fills the namespace shop with an object of each kind that has a page, some of them broken, and adds a user who may only look.
# object KIND NAME CONTENT, and workload KIND NAME SCRIPT [SPEC [POD]], print manifests.
object() { printf -- '---\n{apiVersion: %s, kind: %s, metadata: {name: %s}, %s}\n' ${1%/*} ${1##*/} $2 "$3"; }
template() {
    echo "template: {metadata: {labels: {app: $1}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: $1,
        image: 'martlet.local/hello:1', command: [sh, -c, '$2'], ports: [{containerPort: 8080}]}], $3}}"
}
workload() { object apps/v1/$1 $2 "spec: {selector: {matchLabels: {app: $2}}, $(template $2 "$3" "$5"), $4}"; }
service() { object v1/Service $1 "spec: {selector: {app: $2}, ports: [{port: 80, targetPort: 8080}]}"; }
route() { echo "{path: $1, pathType: Prefix, backend: {service: {name: $2, port: {number: 80}}}}"; }
serve='echo "<b>listening</b>"; echo "cache is warm"; hostname > /www/index.html; exec httpd -f -v -p 8080 -h /www'
k create namespace shop
{
    object v1/ConfigMap settings 'data: {colour: blue}'
    workload Deployment web "$serve" 'replicas: 2' 'volumes: [{name: settings, configMap: {name: settings}}]'
    workload Deployment payments 'echo "cannot reach the database"; exit 3'
    workload StatefulSet catalog "$serve" 'serviceName: catalog' 'volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]'
    workload DaemonSet agent 'exec sleep 9000'
    object batch/v1/Job migrate "spec: {$(template migrate 'echo done' 'restartPolicy: Never')}"
    object batch/v1/CronJob report "spec: {schedule: '0 3 1 1 *', jobTemplate: {spec: {$(template report 'echo done' 'restartPolicy: Never')}}}"
    service web web; service catalog catalog; service search serach
    object networking.k8s.io/v1/Ingress shop "spec: {rules: [{host: shop.example.com, http: {paths: [$(route / web), $(route /catalog catalog)]}}]}"
    object networking.k8s.io/v1/NetworkPolicy quiet 'spec: {podSelector: {matchLabels: {app: agent}}}'
    object v1/PersistentVolumeClaim data 'spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 16Mi}}}'
    object v1/Secret login 'stringData: {password: opensesame}'
    object v1/ServiceAccount visitor
    object apiextensions.k8s.io/v1/CustomResourceDefinition parcels.example.com 'spec: {group: example.com, scope: Namespaced,
        names: {kind: Parcel, plural: parcels}, versions: [{name: v1, served: true, storage: true,
            additionalPrinterColumns: [{name: Town, type: string, jsonPath: .spec.town}],
            schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}'
} | k apply -n shop -f -
k create role look -n shop --verb get,list,watch --resource pods,deployments.apps
k create rolebinding look -n shop --role look --serviceaccount shop:visitor
parcel() { object example.com/v1/Parcel first 'spec: {town: Ghent}' | k apply -n shop -f -; }
until_true parcel
k wait -n shop deployment/web --for "jsonpath={.status.readyReplicas}=2" --timeout 2m
