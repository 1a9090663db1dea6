# Kinds that kubectl describes in a form of their own, with many fields and with few.
apiVersion: v1
kind: List
items:
- apiVersion: v1
  kind: Endpoints
  metadata: {name: full}
  subsets:
  - addresses: [{ip: 192.0.2.5}, {ip: 192.0.2.6}]
    ports: [{name: web, port: 80}, {name: dns, port: 53, protocol: UDP}]
  - {notReadyAddresses: [{ip: 192.0.2.7}], ports: [{port: 1}]}
- {apiVersion: v1, kind: Endpoints, metadata: {name: bare}}
- apiVersion: discovery.k8s.io/v1
  kind: EndpointSlice
  metadata: {name: full}
  addressType: IPv4
  ports: [{name: web, port: 80}, {}]
  endpoints:
  - {addresses: [192.0.2.5, 192.0.2.6], conditions: {ready: true}, hostname: h, nodeName: a, zone: z, targetRef: {kind: Pod, name: p}}
  - {addresses: [192.0.2.7]}
- {apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, metadata: {name: bare}, addressType: IPv4, endpoints: []}
- apiVersion: v1
  kind: LimitRange
  metadata: {name: full}
  spec: {limits: [{type: Container, min: {cpu: 1m}, max: {cpu: 1}}, {type: PersistentVolumeClaim, max: {storage: 1Gi}}]}
- {apiVersion: v1, kind: ResourceQuota, metadata: {name: full}, spec: {hard: {pods: 20, memory: 1Gi}, scopes: [Terminating, NotBestEffort]}, status: {hard: {pods: 20, memory: 1Gi}, used: {pods: 0, memory: 0}}}
- {apiVersion: v1, kind: ResourceQuota, metadata: {name: other}, spec: {hard: {pods: 20}, scopes: [NotTerminating, BestEffort]}, status: {hard: {pods: 20}, used: {pods: 0}}}
- apiVersion: autoscaling/v2
  kind: HorizontalPodAutoscaler
  metadata: {name: full}
  spec:
    scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: d}
    maxReplicas: 5
    behavior: {scaleDown: {stabilizationWindowSeconds: 60}}
    metrics:
    - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}
    - {type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 1Gi}}}
    - {type: ContainerResource, containerResource: {name: cpu, container: c, target: {type: Utilization, averageUtilization: 5}}}
    - {type: Pods, pods: {metric: {name: p}, target: {type: AverageValue, averageValue: 2}}}
    - {type: Object, object: {describedObject: {kind: Service, name: s}, metric: {name: o}, target: {type: Value, value: 3}}}
    - {type: External, external: {metric: {name: e}, target: {type: AverageValue, averageValue: 4}}}
  status:
    desiredReplicas: 2
    currentMetrics: [{type: Resource, resource: {name: cpu, current: {averageUtilization: 10, averageValue: 5m}}}]
    conditions: [{type: AbleToScale, status: "True", reason: Ready, message: all is well}]
- apiVersion: certificates.k8s.io/v1
  kind: CertificateSigningRequest
  metadata: {name: full}
  spec:
    signerName: a.test/b
    expirationSeconds: 3600
    usages: [client auth]
    request: LS0tLS1CRUdJTiBDRVJUSUZJQ0FURSBSRVFVRVNULS0tLS0KTUlJQllEQ0NBUWNDQVFBd1ZqRUxNQWtHQTFVRUJoTUNUa3d4Q2pBSUJnTlZCQWdNQVZVeENqQUlCZ05WQkFjTQpBVmd4Q2pBSUJnTlZCQW9NQVdFeENqQUlCZ05WQkFvTUFXSXhDakFJQmdOVkJBc01BWFV4Q3pBSkJnTlZCQU1NCkFtMWxNRmt3RXdZSEtvWkl6ajBDQVFZSUtvWkl6ajBEQVFjRFFnQUVFamFTVUVNM1J5bnJpZnlrWFNOYlRGU28KYUlTNDlIYVNWOUx0N1lnU1hqUHg1ZXVOZ0FoT3RBWjcxZmJJYi9ZVVBrSFVsUis5eVdSWDJlSkx4M290QnFCUApNRTBHQ1NxR1NJYjNEUUVKRGpGQU1ENHdQQVlEVlIwUkJEVXdNNElHWVM1MFpYTjBnZ1ppTG5SbGMzU0hCTUFBCkFnbUJDR0ZBWVM1MFpYTjBoaEZ6Y0dsbVptVTZMeTloTG5SbGMzUXZlREFLQmdncWhrak9QUVFEQWdOSEFEQkUKQWlCd292L1hZODFVTm1Ib0hVb2ozVGhSN2FpdFRaOWxQcllFdWtXUUJNTlp5QUlnV2NVOUFPWlcyc1NEb2w0TQpFc2ZEd3dURFloUzNtdFF1ZlI3ZWFiR2drVVU9Ci0tLS0tRU5EIENFUlRJRklDQVRFIFJFUVVFU1QtLS0tLQo=
- {apiVersion: networking.k8s.io/v1, kind: IngressClass, metadata: {name: full}, spec: {controller: a.test/b, parameters: {apiGroup: a.test, kind: K, name: p}}}
- apiVersion: networking.k8s.io/v1
  kind: NetworkPolicy
  metadata: {name: full}
  spec:
    podSelector: {matchLabels: {a: b}}
    ingress:
    - ports: [{port: 80}, {port: 90, endPort: 99}, {port: web}, {protocol: UDP}]
      from: [{podSelector: {}, namespaceSelector: {matchLabels: {c: d}}}, {ipBlock: {cidr: 192.0.2.0/24, except: [192.0.2.0/30, 192.0.2.8/30]}}]
    - {}
    egress: [{to: [{podSelector: {matchLabels: {e: f}}}]}, {}]
- {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: bare}, spec: {podSelector: {}}}
- {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: other}, spec: {podSelector: {}, policyTypes: [Egress]}}
- {apiVersion: scheduling.k8s.io/v1, kind: PriorityClass, metadata: {name: full}, value: 5, description: text}
- {apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: full}, spec: {drivers: [{name: a.test, nodeID: i, topologyKeys: [a, b], allocatable: {count: 3}}, {name: b.test, nodeID: j}]}}
- {apiVersion: storage.k8s.io/v1, kind: CSINode, metadata: {name: bare}, spec: {drivers: []}}
- apiVersion: storage.k8s.io/v1
  kind: StorageClass
  metadata: {name: full, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
  provisioner: a.test/b
  parameters: {a: b, c: d}
  allowVolumeExpansion: true
  mountOptions: [ro, soft]
  allowedTopologies: [{matchLabelExpressions: [{key: zone, values: [a, b]}, {key: rack, values: [c]}]}]
- {apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: bare}, provisioner: a.test/b}
- {apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: full}, handler: h}
- apiVersion: v1
  kind: Pod
  metadata: {name: full}
  spec:
    schedulerName: nobody
    runtimeClassName: full
    automountServiceAccountToken: false
    securityContext: {seccompProfile: {type: Localhost, localhostProfile: p}}
    readinessGates: [{conditionType: a.test/b}]
    containers: [{name: c, image: app}]
  status: {nominatedNodeName: a}
