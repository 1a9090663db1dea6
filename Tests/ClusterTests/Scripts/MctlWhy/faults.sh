# shellcheck shell=bash
# object KIND NAME CONTENT [METADATA], and deployment NAME CONTAINER [POD [METADATA]], print manifests.
object() { printf -- '---\n{apiVersion: %s, kind: %s, metadata: {name: %s, %s}, %s}\n' ${1%/*} ${1##*/} $2 "$4" "$3"; }
deployment() {
    object apps/v1/Deployment $1 "spec: {selector: {matchLabels: {d: $1}}, template: {metadata: {labels: {d: $1}},
        spec: {terminationGracePeriodSeconds: 1, containers: [{name: c, image: '$IMAGE', $2}], $3}}}" "$4"
}
service() { object v1/Service $1 "spec: {selector: {$2}, ports: [{port: 80, targetPort: $3}]}"; }
ingress() {
    object networking.k8s.io/v1/Ingress $1 "spec: {ingressClassName: none, defaultBackend: {service: {name: $2, port: {number: $3}}}}"
}
{
    for name in limited hooked leaving; do object v1/Namespace $name; done
    object v1/Namespace strict '' 'labels: {pod-security.kubernetes.io/enforce: restricted}'
    object v1/ResourceQuota few 'spec: {hard: {pods: 0}}' 'namespace: limited'
    object v1/ConfigMap held '' 'namespace: leaving, finalizers: [example.com/hold]'
    object v1/ConfigMap settings
    object v1/PersistentVolumeClaim data 'spec: {storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}'
    object v1/Node gone 'spec: {taints: [{key: gpu, effect: NoSchedule}]}' 'labels: {gpu: large}'
    object admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration dead 'webhooks: [{name: dead.example.com,
        admissionReviewVersions: [v1], sideEffects: None, clientConfig: {service: {namespace: default, name: nobody}},
        namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: hooked}},
        rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}]'
} | k create -f - >/dev/null
refuses() { k run trial -n $1 --image $IMAGE --dry-run=server | grep "$2"; }
until_true refuses limited 'exceeded quota'; until_true refuses hooked webhook
k delete namespace leaving --wait=false >/dev/null
{
    IMAGE=martlet.local/helo:1 deployment image 'imagePullPolicy: Never'
    deployment policy 'imagePullPolicy: Always'
    deployment large 'resources: {requests: {cpu: 9000}}'
    deployment shared '' 'resources: {requests: {cpu: 9000}}'
    deployment model 'volumeMounts: [{name: v, mountPath: /v}]' "volumes: [{name: v, image: {reference: '${IMAGE}0', pullPolicy: Never}}]"
    deployment extended 'resources: {limits: {deviceclass.resource.kubernetes.io/gpu: 1}}'
    deployment tainted '' 'nodeSelector: {gpu: large}'
    deployment nowhere '' 'nodeSelector: {zone: moon}'
    deployment secret 'envFrom: [{secretRef: {name: login}}]'
    deployment volume 'volumeMounts: [{name: v, mountPath: /v}]' 'volumes: [{name: v, configMap: {name: files}}]'
    deployment key 'env: [{name: A, valueFrom: {configMapKeyRef: {name: settings, key: a}}}]'
    deployment unready 'readinessProbe: {httpGet: {port: 8080, path: /missing}, periodSeconds: 2}'
    deployment killed 'startupProbe: {tcpSocket: {port: 1}, periodSeconds: 1, failureThreshold: 1}'
    deployment crash 'command: [sh, -c, "echo no database; exit 3"]'
    deployment init '' "initContainers: [{name: wait, image: '$IMAGE', command: [sleep, '9000']}]"
    deployment command 'command: [missing]'
    deployment hungry 'command: [sh, -c, "x=x; while :; do x=$x$x; done"], resources: {limits: {memory: 16Mi}}'
    deployment class '' 'volumes: [{name: v, persistentVolumeClaim: {claimName: data}}]'
    deployment claim '' 'volumes: [{name: v, persistentVolumeClaim: {claimName: date}}]'
    object resource.k8s.io/v1/DeviceClass gpu 'spec: {}'
    for class in gpu tpu; do
        object resource.k8s.io/v1/ResourceClaimTemplate $class "spec: {spec: {devices: {requests: [{name: a, exactly: {deviceClassName: $class}}]}}}"
    done
    for class in gpu tpu npu; do deployment $class '' "resourceClaims: [{name: a, resourceClaimTemplateName: $class}]"; done
    deployment account '' 'serviceAccountName: robot'
    deployment local 'command: [httpd, -f, -p, "127.0.0.1:8080"]'
    for name in limited hooked strict; do deployment $name '' '' "namespace: $name"; done
    service typo 'app: helo' 8080; service port 'app: hello' 80; service named 'app: hello' nameless; service local 'd: local' 8080
    object autoscaling/v2/HorizontalPodAutoscaler lost 'spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: lost}}'
    ingress chain typo 80; ingress service helo 80; ingress port hello 81; ingress class hello 80
} | k create -f - >/dev/null
sort > $D/expected <<'TEXT'
deployment/image ImageNotPulled
deployment/policy PullPolicyAlways
deployment/large NoRoom
deployment/shared NoRoom
deployment/model VolumeImageNotPulled
deployment/extended NoFreeDevices
deployment/tainted Tainted
deployment/nowhere NoMatchingNode
deployment/secret SecretMissing
deployment/volume ConfigMapMissing
deployment/key KeyMissing
deployment/unready ReadinessProbeFails
deployment/killed StartupProbeFails
deployment/crash Crashes
deployment/init InitContainerRuns
deployment/command CannotStart
deployment/hungry OOMKilled
deployment/class StorageClassMissing
deployment/claim ClaimMissing
deployment/gpu NoDevices
deployment/tpu DeviceClassMissing
deployment/npu ClaimMissing
deployment/account ServiceAccountMissing
deployment/limited QuotaExceeded
deployment/hooked WebhookServiceMissing
deployment/strict PodSecurity
persistentvolumeclaim/data StorageClassMissing
service/typo SelectorMatchesNothing
service/port WrongTargetPort
service/named WrongTargetPort
service/local ListensOnLoopback
ingress/chain SelectorMatchesNothing
ingress/service ServiceMissing
ingress/port ServicePortMissing
ingress/class IngressClassMissing
namespace/leaving Finalizer
node/gone NodeNotReady
TEXT
causes_agree() {
    mctl why -A -o json | jq -r '.causes[] | "\(.object) \(recurse(.causes[]) | select(.causes == []).reason)"' | sort | diff $D/expected -
}
echo "== wrong causes"; eventually causes_agree
echo "== healthy"; mctl why deploy/hello svc/hello; echo $?
echo "== autoscaler"; is_lost() { mctl why hpa/lost | grep AbleToScale; }; eventually is_lost
echo "== devices"
object resource.k8s.io/v1/ResourceSlice empty 'spec: {driver: a.io, allNodes: true, pool: {name: a, resourceSliceCount: 1}}' | k create -f - >/dev/null
lacks_devices() { mctl why deploy/gpu -o json | grep -o NoFreeDevices; }; eventually lacks_devices
echo "== room"; mctl why deploy/{large,shared} | grep -oE 'request of [^;]*|deallocate|Fix.*'
echo "== lost driver"
uid=$(k get pods -l d=volume -o 'jsonpath={.items[0].metadata.uid}') pod=$(k get pods -l d=volume -o name)
for reason in FailedPrepareDynamicResources FailedKillPod; do
    object v1/Event ${reason,,} "reason: $reason, message: $reason, involvedObject: {namespace: default, uid: $uid}"
done | k create -f - >/dev/null
mctl why $pod | tail -n 1
{ k patch $pod -p 'metadata: {finalizers: [kubernetes.io/hold]}'; k delete $pod --wait=false; } >/dev/null
mctl why $pod | tail -n 1
k patch $pod -p 'metadata: {finalizers: null}' >/dev/null
echo "== former warning"
uid=$(ingress late hello 80 | k create -f - -o 'jsonpath={.metadata.uid}')
k patch ingress late --subresource status -p '{"status":{"loadBalancer":{"ingress":[{"ip":"192.0.2.1"}]}}}' >/dev/null
object v1/Event late "type: Warning, message: the Service default/hello does not exist,
    involvedObject: {kind: Ingress, namespace: default, name: late, uid: $uid}" | k create -f - >/dev/null
mctl why ingress/late
echo "== foreign class"
{ object networking.k8s.io/v1/IngressClass old 'spec: {controller: a.io/b}'; ingress old hello 80 | sed s/none/old/; } > $D/old
k create -f $D/old >/dev/null; mctl why ingress/old | grep belongs; k delete -f $D/old >/dev/null
echo "== chain"; mctl why ingress/chain; echo $?
echo "== without rights"; mctl why --as nobody | cut -d , -f 1
echo "== not mended"
mended=(deploy/{image,policy,secret,key} svc/{typo,port})
mend "${mended[@]}" ns/leaving
eventually mctl why "${mended[@]}" | grep -v '^Nothing is wrong'
k wait ns/leaving --for delete --timeout 2m >/dev/null || echo "the namespace stays"
