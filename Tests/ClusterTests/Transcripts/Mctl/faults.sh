# shellcheck shell=bash
# The functions that print the manifests of why.txt.

use manifests

# deployment NAME CONTAINER [POD [METADATA]]
deployment() {
    object apps/v1/Deployment $1 "spec: {selector: {matchLabels: {d: $1}}, template: {metadata: {labels: {d: $1}},
        spec: {terminationGracePeriodSeconds: 1, containers: [{name: c, image: '$IMAGE', $2}], $3}}}" "$4"
}

# ingress NAME SERVICE PORT [CLASS]
ingress() {
    object networking.k8s.io/v1/Ingress $1 \
        "spec: {ingressClassName: ${4:-none}, defaultBackend: {service: {name: $2, port: {number: $3}}}}"
}

# obstacles: what must be in force before the workloads come.
obstacles() {
    for name in limited hooked leaving; do object v1/Namespace $name; done
    object v1/Namespace strict '' 'labels: {pod-security.kubernetes.io/enforce: restricted}'
    object v1/ResourceQuota few 'spec: {hard: {pods: 0}}' 'namespace: limited'
    object v1/ConfigMap held '' 'namespace: leaving, finalizers: [example.com/hold]'
    object v1/ConfigMap settings
    object v1/PersistentVolumeClaim data \
        'spec: {storageClassName: fast, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}'
    object v1/Node gone 'spec: {taints: [{key: gpu, effect: NoSchedule}]}' 'labels: {gpu: large}'
    object admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration dead 'webhooks: [{name: dead.example.com,
        admissionReviewVersions: [v1], sideEffects: None, clientConfig: {service: {namespace: default, name: nobody}},
        namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: hooked}},
        rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}]'
}

# broken_workloads: objects with one fault each.
broken_workloads() {
    IMAGE=martlet.local/helo:1 deployment image 'imagePullPolicy: Never'
    deployment policy 'imagePullPolicy: Always'
    deployment large 'resources: {requests: {cpu: 9000}}'
    deployment shared '' 'resources: {requests: {cpu: 9000}}'
    deployment model 'volumeMounts: [{name: v, mountPath: /v}]' \
        "volumes: [{name: v, image: {reference: '${IMAGE}0', pullPolicy: Never}}]"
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
        object resource.k8s.io/v1/ResourceClaimTemplate $class \
            "spec: {spec: {devices: {requests: [{name: a, exactly: {deviceClassName: $class}}]}}}"
    done
    for class in gpu tpu npu; do
        deployment $class '' "resourceClaims: [{name: a, resourceClaimTemplateName: $class}]"
    done
    deployment account '' 'serviceAccountName: robot'
    deployment local 'command: [httpd, -f, -p, "127.0.0.1:8080"]'
    for name in limited hooked strict; do deployment $name '' '' "namespace: $name"; done
    service typo 'app: helo' 8080
    service port 'app: hello' 80
    service named 'app: hello' nameless
    service local 'd: local' 8080
    object autoscaling/v2/HorizontalPodAutoscaler lost \
        'spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: lost}}'
    ingress chain typo 80
    ingress service helo 80
    ingress port hello 81
    ingress class hello 80
}
