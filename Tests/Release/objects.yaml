# One object of nearly every kind that users write, for upgrade.sh. The former release must accept all of them.
apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
- {apiVersion: v1, kind: ServiceAccount, metadata: &web {name: web, namespace: shop}}
- {apiVersion: v1, kind: ConfigMap, metadata: *web, data: {colour: blue}}
- {apiVersion: v1, kind: Secret, metadata: *web, stringData: {password: open}}
- {apiVersion: v1, kind: LimitRange, metadata: *web, spec: {limits: [{type: Container, defaultRequest: {cpu: 1m}}]}}
- {apiVersion: v1, kind: ResourceQuota, metadata: *web, spec: {hard: {pods: 50}}}
- {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: shop}, value: 10}
- {apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: shop}, handler: runc}
- apiVersion: apps/v1
  kind: Deployment
  metadata: *web
  spec:
    replicas: 4
    selector: &selector {matchLabels: {app: web}}
    template:
      metadata: {labels: {app: web}}
      spec:
        serviceAccountName: web
        priorityClassName: shop
        topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          labelSelector: *selector
          matchLabelKeys: [pod-template-hash]
        initContainers:
        - {name: setup, image: "sleeper:1", command: [/bin/busybox, "true"]}
        - {name: sidecar, image: "sleeper:1", command: &sleep [/bin/busybox, sleep, 1d], restartPolicy: Always}
        containers:
        - name: web
          image: sleeper:1
          command: [/bin/busybox, httpd, -f]
          envFrom: [{configMapRef: {name: web}}]
          resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {cpu: 500m, memory: 64Mi}}
          readinessProbe: {tcpSocket: {port: 80}}
          volumeMounts: [{name: secret, mountPath: /secret}, {name: scratch, mountPath: /scratch}]
        volumes:
        - {name: secret, secret: {secretName: web}}
        - {name: scratch, emptyDir: {medium: Memory}}
        - {name: ephemeral, ephemeral: {volumeClaimTemplate: {spec: &claim {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}}}}
- apiVersion: apps/v1
  kind: StatefulSet
  metadata: {name: database, namespace: shop}
  spec:
    serviceName: database
    replicas: 2
    selector: {matchLabels: {app: database}}
    template:
      metadata: {labels: {app: database}}
      spec: {containers: [{name: c, image: "sleeper:1", command: *sleep, volumeMounts: [{name: data, mountPath: /data}]}]}
    volumeClaimTemplates: [{metadata: {name: data}, spec: *claim}]
- apiVersion: apps/v1
  kind: DaemonSet
  metadata: {name: agent, namespace: shop}
  spec:
    selector: {matchLabels: {app: agent}}
    template:
      metadata: {labels: {app: agent}}
      spec: {hostNetwork: true, containers: &containers [{name: c, image: "sleeper:1", command: *sleep}]}
- apiVersion: v1
  kind: ReplicationController
  metadata: {name: legacy, namespace: shop}
  spec: {template: &template {metadata: {labels: {app: legacy}}, spec: {containers: *containers}}}
- {apiVersion: v1, kind: PodTemplate, metadata: *web, template: *template}
- {apiVersion: v1, kind: Pod, metadata: {name: bare, namespace: shop}, spec: {containers: *containers}}
- {apiVersion: batch/v1, kind: Job, metadata: *web, spec: &job {template: {spec: {restartPolicy: Never, containers: *containers}}}}
- {apiVersion: batch/v1, kind: CronJob, metadata: *web, spec: {schedule: "@daily", suspend: true, jobTemplate: {spec: *job}}}
- apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata: *web
  spec: {scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}, minReplicas: 4, maxReplicas: 4}
- {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: *web, spec: {minAvailable: 3, selector: *selector}}
- {apiVersion: v1, kind: Service, metadata: *web, spec: {type: NodePort, selector: {app: web}, ports: [{port: 80}]}}
- {apiVersion: v1, kind: Service, metadata: {name: database, namespace: shop}, spec: {clusterIP: None, selector: {app: database}}}
- {apiVersion: v1, kind: Endpoints, metadata: {name: outside, namespace: shop}, subsets: [{addresses: [{ip: 192.0.2.5}], ports: [{port: 80}]}]}
- {apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: *web, addressType: IPv4, endpoints: [{addresses: [192.0.2.6]}]}
- {apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: shop}, spec: {controller: example.com/ingress}}
- {apiVersion: networking.k8s.io/v1, kind: Ingress, metadata: *web, spec: {defaultBackend: &backend {service: {name: web, port: {number: 80}}}}}
- {apiVersion: v1, kind: Secret, metadata: {name: users, namespace: shop}, stringData: {auth: "ada:$apr1$salt$.GqjPUFN/bZBc8acjwZ.4/"}}
- apiVersion: networking.k8s.io/v1
  kind: Ingress
  metadata:
    name: guarded
    namespace: shop
    annotations: {nginx.ingress.kubernetes.io/auth-type: basic, nginx.ingress.kubernetes.io/auth-secret: users}
  spec: {rules: [{host: guarded.example, http: {paths: [{path: /, pathType: Prefix, backend: *backend}]}}]}
- apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: *web
  spec: {podSelector: {matchLabels: {app: legacy}}, ingress: [{from: [{ipBlock: {cidr: 192.0.2.0/24}}]}]}
- {apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: *web, rules: &rules [{apiGroups: [""], resources: [pods], verbs: [get]}]}
- {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: shop}, rules: *rules}
- {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: *web, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: web}, subjects: &ada [{kind: User, name: ada}]}
- {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: shop}, roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: shop}, subjects: *ada}
- {apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: *web, spec: {holderIdentity: ada}}
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: shop}, provisioner: csi.example.com}
- {apiVersion: storage.k8s.io/v1, kind: CSIDriver, metadata: {name: csi.example.com}, spec: {attachRequired: false}}
- {apiVersion: storage.k8s.io/v1, kind: CSIStorageCapacity, metadata: *web, storageClassName: shop, capacity: 1Gi}
- apiVersion: v1
  kind: PersistentVolume
  metadata: {name: shop}
  spec: {storageClassName: shop, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], csi: {driver: csi.example.com, volumeHandle: one}}
- {apiVersion: v1, kind: PersistentVolumeClaim, metadata: *web, spec: *claim}
- apiVersion: flowcontrol.apiserver.k8s.io/v1
  kind: PriorityLevelConfiguration
  metadata: {name: shop}
  spec: {type: Limited, limited: {limitResponse: {type: Reject}}}
- {apiVersion: flowcontrol.apiserver.k8s.io/v1, kind: FlowSchema, metadata: {name: shop}, spec: {priorityLevelConfiguration: {name: shop}}}
- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicy
  metadata: {name: shop}
  spec:
    matchConstraints: {resourceRules: [{apiGroups: [example.com], apiVersions: [v1], resources: [widgets], operations: [CREATE]}]}
    validations: [{expression: object.spec.size < 10}]
- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingAdmissionPolicyBinding
  metadata: {name: shop}
  spec: {policyName: shop, validationActions: [Deny]}
- apiVersion: admissionregistration.k8s.io/v1
  kind: ValidatingWebhookConfiguration
  metadata: {name: shop}
  webhooks: &webhooks [{name: shop.example.com, sideEffects: None, admissionReviewVersions: [v1], clientConfig: {service: *web}}]
- {apiVersion: admissionregistration.k8s.io/v1, kind: MutatingWebhookConfiguration, metadata: {name: shop}, webhooks: *webhooks}
- apiVersion: apiextensions.k8s.io/v1
  kind: CustomResourceDefinition
  metadata: {name: widgets.example.com}
  spec:
    group: example.com
    scope: Namespaced
    names: {plural: widgets, kind: Widget}
    versions:
    - {name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
