# shellcheck shell=bash
# Prints an object of each kind that has a page, some of them broken, and a user who may only look.

use manifests

# workload KIND NAME SCRIPT [SPEC [POD]] prints a manifest.
template() {
    echo "template: {metadata: {labels: {app: $1}}, spec: {terminationGracePeriodSeconds: 1, containers: [{name: $1,
        image: 'martlet.local/hello:1', command: [sh, -c, '$2'], ports: [{containerPort: 8080}]}], $3}}"
}
workload() { object apps/v1/$1 $2 "spec: {selector: {matchLabels: {app: $2}}, $(template $2 "$3" "$5"), $4}"; }
route() { echo "{path: $1, pathType: Prefix, backend: {service: {name: $2, port: {number: 80}}}}"; }
serve='echo "<b>listening</b>"; echo "cache is warm"; hostname > /www/index.html; exec httpd -f -v -p 8080 -h /www'

object v1/ConfigMap settings 'data: {colour: blue}'
workload Deployment web "$serve" 'replicas: 2' 'volumes: [{name: settings, configMap: {name: settings}}]'
workload Deployment payments 'echo "cannot reach the database"; exit 3'
workload StatefulSet catalog "$serve" 'serviceName: catalog' \
    'volumes: [{name: data, persistentVolumeClaim: {claimName: data}}]'
workload DaemonSet agent 'exec sleep 9000'
object batch/v1/Job migrate "spec: {$(template migrate 'echo done' 'restartPolicy: Never')}"
object batch/v1/CronJob report "spec: {schedule: '0 3 1 1 *',
    jobTemplate: {spec: {$(template report 'echo done' 'restartPolicy: Never')}}}"
service web 'app: web' 8080
service catalog 'app: catalog' 8080
service search 'app: serach' 8080
object networking.k8s.io/v1/Ingress shop "spec: {rules: [{host: shop.example.com,
    http: {paths: [$(route / web), $(route /catalog catalog)]}}]}"
object networking.k8s.io/v1/NetworkPolicy quiet 'spec: {podSelector: {matchLabels: {app: agent}}}'
object v1/PersistentVolumeClaim data 'spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 16Mi}}}'
object v1/Secret login 'stringData: {password: opensesame}'
object v1/ServiceAccount visitor
object apiextensions.k8s.io/v1/CustomResourceDefinition parcels.example.com 'spec: {group: example.com,
    scope: Namespaced, names: {kind: Parcel, plural: parcels}, versions: [{name: v1, served: true, storage: true,
        additionalPrinterColumns: [{name: Town, type: string, jsonPath: .spec.town}],
        schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]}'
object rbac.authorization.k8s.io/v1/Role look 'rules: [{apiGroups: [""], resources: [pods], verbs: [get, list, watch]},
    {apiGroups: [apps], resources: [deployments], verbs: [get, list, watch]}]'
object rbac.authorization.k8s.io/v1/RoleBinding look 'subjects: [{kind: ServiceAccount, name: visitor}],
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: look}'
