# Valid objects by the path that creates them. ForeignTextTests changes each of their strings in turn.
/api/v1/namespaces/text/pods:
  metadata: {name: web.a-b}
  spec:
    serviceAccountName: account
    hostname: web-1
    subdomain: web-all
    nodeName: node.a
    schedulerName: own-scheduler
    restartPolicy: Always
    dnsPolicy: None
    dnsConfig: {nameservers: [192.0.2.1], searches: [a.test], options: [{name: ndots, value: "2"}]}
    hostAliases: [{ip: 192.0.2.2, hostnames: [b.test]}]
    imagePullSecrets: [{name: pull-secret}]
    nodeSelector: {a.test/Key: K-1}
    readinessGates: [{conditionType: a.test/Known}]
    tolerations: [{key: a.test/Key, operator: Equal, value: K-1, effect: NoSchedule}]
    topologySpreadConstraints: [{maxSkew: 1, topologyKey: a.test/Key, whenUnsatisfiable: DoNotSchedule}]
    securityContext:
      sysctls: [{name: net.ipv4.tcp_syncookies, value: "1"}]
      seccompProfile: {type: Localhost, localhostProfile: own/profile.json}
      appArmorProfile: {type: Localhost, localhostProfile: own-profile}
    containers: [{name: c, image: i}]
/api/v1/namespaces/text/podtemplates:
  metadata: {name: containers}
  template:
    spec:
      containers:
      - name: main-1
        image: registry.test/a/b:1.0
        imagePullPolicy: Always
        command: [/bin/a]
        args: [--b=c]
        workingDir: /a/b
        terminationMessagePath: /dev/end
        ports: [{name: web-1, containerPort: 80, protocol: TCP}]
        envFrom: [{prefix: K_, configMapRef: {name: a.b}}]
        env:
        - {name: KEY_A, value: $(B)}
        - {name: B, valueFrom: {fieldRef: {apiVersion: v1, fieldPath: "metadata.labels['a.test/Key']"}}}
        - {name: C, valueFrom: {secretKeyRef: {name: a.b, key: Key.txt}}}
        - {name: D, valueFrom: {resourceFieldRef: {resource: limits.cpu}}}
        resources: {limits: {memory: 1Ki}}
        securityContext: {capabilities: {add: [KILL]}}
        livenessProbe:
          httpGet: {path: /a/b, port: web-1, host: a.test, scheme: HTTP, httpHeaders: [{name: X-Key, value: a b}]}
        volumeMounts:
        - {name: v, mountPath: /a/b, subPath: a/b}
        - {name: v, mountPath: /c, subPathExpr: $(B)/c}
      volumes: [{name: v, emptyDir: {}}]
/api/v1/namespaces/text/replicationcontrollers:
  metadata: {name: volumes}
  spec:
    template:
      metadata: {labels: {app: a}}
      spec:
        containers: [{name: c, image: i}]
        volumes:
        - {name: a, configMap: {name: a.b, items: [{key: Key.txt, path: a/b}]}}
        - {name: b, secret: {secretName: a.b, items: [{key: Key.txt, path: a/b}]}}
        - {name: c, downwardAPI: {items: [{path: a/b, fieldRef: {fieldPath: metadata.name}}]}}
        - name: d
          projected:
            sources:
            - serviceAccountToken: {path: a/token, audience: a.test}
            - configMap: {name: a.b, items: [{key: Key.txt, path: a/b}]}
        - {name: e, hostPath: {path: /a/b, type: Directory}}
        - {name: f, persistentVolumeClaim: {claimName: a.b}}
        - {name: g, csi: {driver: disks.a.test, fsType: ext4}}
        - {name: h, nfs: {server: a.test, path: /a/b}}
/apis/apps/v1/namespaces/text/deployments:
  metadata: {name: web}
  spec:
    strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 10%}}
    selector: {matchLabels: {Key: K}}
    template:
      metadata: {labels: {Key: K}}
      spec:
        containers: [{name: c, image: i}]
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms: [{matchExpressions: [{key: a.test/Key, operator: In, values: [K-1]}]}]
          podAntiAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
            - topologyKey: a.test/Key
              namespaces: [a-b]
              labelSelector: {matchExpressions: [{key: a.test/Key, operator: In, values: [K-1]}]}
/apis/batch/v1/namespaces/text/cronjobs:
  metadata: {name: nightly}
  spec:
    schedule: "*/5 1-2 * * *"
    timeZone: Europe/Kyiv
    concurrencyPolicy: Forbid
    jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: i}]}}}}
/api/v1/namespaces/text/configmaps:
  metadata:
    name: a.b
    labels: {a.test/Key: K-1}
    annotations: {a.test/Key: a/b}
    finalizers: [a.test/Keep]
    ownerReferences: [{apiVersion: a.test/v1, kind: Keeper, name: a.b, uid: a-b}]
  data: {Key.txt: a/b}
/api/v1/namespaces/text/secrets:
  metadata: {name: a.b}
  type: a.test/Key
  data: {Key.txt: S0tL}
/api/v1/namespaces/text/services:
  metadata: {name: a-b}
  spec:
    type: ExternalName
    externalName: a.test
    sessionAffinity: None
    ports: [{name: web-1, port: 80, targetPort: web-1, protocol: TCP, appProtocol: a.test/Key}]
/apis/discovery.k8s.io/v1/namespaces/text/endpointslices:
  metadata: {name: a.b}
  addressType: IPv4
  endpoints: [{addresses: [192.0.2.1], hostname: a-b, nodeName: a.b, zone: a-b}]
  ports: [{name: web-1, port: 80}]
/apis/networking.k8s.io/v1/namespaces/text/ingresses:
  metadata: {name: a.b}
  spec:
    ingressClassName: a.b
    tls: [{hosts: ["*.a.test"], secretName: a.b}]
    rules:
    - host: "*.a.test"
      http: {paths: [{path: /a/b, pathType: Prefix, backend: {service: {name: a-b, port: {name: web-1}}}}]}
/apis/networking.k8s.io/v1/namespaces/text/networkpolicies:
  metadata: {name: a.b}
  spec:
    podSelector: {matchLabels: {a.test/Key: K-1}}
    policyTypes: [Ingress]
    ingress: [{from: [{ipBlock: {cidr: 192.0.2.0/24, except: [192.0.2.0/28]}}], ports: [{port: web-1}]}]
/api/v1/namespaces/text/persistentvolumeclaims:
  metadata: {name: a.b}
  spec:
    accessModes: [ReadWriteOnce]
    storageClassName: a.b
    volumeName: a.b
    volumeMode: Filesystem
    resources: {requests: {storage: 1Ki}}
/api/v1/persistentvolumes:
  metadata: {name: a.b}
  spec:
    accessModes: [ReadWriteOnce]
    capacity: {storage: 1Ki}
    local: {path: /a/b}
    nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: Exists}]}]}}
/apis/storage.k8s.io/v1/storageclasses:
  metadata: {name: a.b}
  provisioner: a.test/Keeper
  parameters: {a.test/Key: a/b}
  mountOptions: [a=b]
/apis/rbac.authorization.k8s.io/v1/clusterroles:
  metadata: {name: "a:Key"}
  rules:
  - {apiGroups: [a.test], resources: [pods/log], resourceNames: [Key], verbs: [get]}
  - {nonResourceURLs: [/a/*], verbs: [get]}
/apis/rbac.authorization.k8s.io/v1/namespaces/text/rolebindings:
  metadata: {name: "a:Key"}
  roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: "a:Key"}
  subjects: [{kind: User, name: Kate}, {kind: ServiceAccount, name: a.b, namespace: a-b}]
/api/v1/nodes:
  metadata: {name: a.b}
  spec:
    providerID: a://b/c
    podCIDRs: [192.0.2.0/24]
    taints: [{key: a.test/Key, value: K-1, effect: NoSchedule}]
/api/v1/namespaces:
  metadata: {name: a-b}
  spec: {finalizers: [a.test/Keep]}
