/// The ordinary objects that the fuzzer starts from. They name the fields that are computed with, because fields that
/// are set are changed most often.
extension ExtremeObjects {
    /// A pod that has run before, with most of what the kubelet and the scheduler compute with.
    package static let pod = """
        apiVersion: v1
        kind: Pod
        metadata: {name: full, labels: {app: web}, annotations: {controller.kubernetes.io/pod-deletion-cost: "1"}}
        spec:
          priority: 1
          activeDeadlineSeconds: 100
          terminationGracePeriodSeconds: 30
          overhead: {cpu: 10m, memory: 1Mi}
          securityContext: {runAsUser: 1, fsGroup: 1}
          tolerations: [{operator: Exists, effect: NoExecute, tolerationSeconds: 10}]
          topologySpreadConstraints:
          - {maxSkew: 1, minDomains: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule,
             labelSelector: &web {matchLabels: {app: web}}}
          - {maxSkew: 1, topologyKey: zone, whenUnsatisfiable: ScheduleAnyway, labelSelector: *web}
          affinity:
            podAntiAffinity:
              preferredDuringSchedulingIgnoredDuringExecution:
              - {weight: 1, podAffinityTerm: {topologyKey: zone, labelSelector: *web}}
          initContainers:
          - {name: side, image: busybox, restartPolicy: Always, resources: &resources {
              requests: {cpu: 100m, memory: 1Mi, ephemeral-storage: 1Mi}, limits: {cpu: 8Ei, memory: 8Ei}}}
          containers:
          - name: main
            image: busybox
            resources: *resources
            ports: [{name: http, containerPort: 80, hostPort: 80}]
            env: [{name: A, valueFrom: {resourceFieldRef: {resource: requests.cpu, divisor: 1m}}}]
            lifecycle: {preStop: {sleep: {seconds: 1}}}
            readinessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 1}
            livenessProbe: {tcpSocket: {port: 80}, initialDelaySeconds: 1, terminationGracePeriodSeconds: 1}
        status:
          phase: Pending
          resize: InProgress
          startTime: &time "2023-11-14T22:13:00Z"
          conditions: [{type: Ready, status: "True", lastTransitionTime: *time}]
          initContainerStatuses: [{name: side, containerID: "a://b", restartCount: 1, resources: *resources}]
          containerStatuses:
          - {name: main, containerID: "a://c", restartCount: 1, resources: *resources,
             state: {terminated: {exitCode: 1, startedAt: *time, finishedAt: *time}}}
        """

    /// A pod with most of the lists that the kubelet goes through.
    package static let listingPod = """
        apiVersion: v1
        kind: Pod
        metadata: {name: lists, labels: {app: web}, annotations: {a: b}, finalizers: [a.test/b]}
        spec:
          nodeSelector: {zone: a}
          imagePullSecrets: [{name: a}]
          hostAliases: [{ip: 192.0.2.2, hostnames: [b.test]}]
          readinessGates: [{conditionType: a.test/Known}]
          tolerations: [{key: a, operator: Exists}]
          dnsConfig: {options: [{name: a}]}
          volumes:
          - {name: v, configMap: {name: a, items: [{key: a, path: a}]}}
          initContainers: [{name: first, image: busybox}]
          containers:
          - name: main
            image: busybox
            args: [$(A)]
            ports: [{name: http, containerPort: 80, hostPort: 80}]
            env: [{name: A, value: a}]
            resources: {limits: {a.test/b: 1}}
            volumeMounts: [{name: v, mountPath: /a}]
        status:
          conditions: [{type: Ready, status: "True"}]
          initContainerStatuses: [{name: first}]
          containerStatuses: [{name: main}]
        """

    /// Groups of objects that own, select or count each other.
    package static let workloads = [Self.deployment, Self.statefulSet, Self.jobs]

    /// Two nodes, and what looks at every pod.
    package static let cluster = """
        \(Self.node("a"))
        ---
        \(Self.node("b"))
        ---
        apiVersion: policy/v1
        kind: PodDisruptionBudget
        metadata: {name: web}
        spec: {maxUnavailable: 1, selector: {matchLabels: {app: web}}}
        status: {disruptionsAllowed: 1, disruptedPods: {full: "2023-11-14T22:13:00Z"}}
        ---
        apiVersion: v1
        kind: ResourceQuota
        metadata: {name: all}
        spec: {hard: {pods: 10, requests.cpu: 10, limits.memory: 1Gi, requests.storage: 1Gi}}
        ---
        apiVersion: v1
        kind: Service
        metadata: {name: web}
        spec: {selector: {app: web}, trafficDistribution: PreferClose, ports: [{port: 80, targetPort: 80}]}
        ---
        \(Self.pod)
        """

    /// A Service at the nodes' addresses and its slice, with the lists that the proxy, DNS and the ingress read.
    package static let balancer = """
        {apiVersion: v1, kind: Service, metadata: {name: web, labels: {a: b}, annotations: {a: b}},
         spec: {type: LoadBalancer, clusterIP: 10.96.0.7, clusterIPs: [10.96.0.7], externalIPs: [192.0.2.9],
           loadBalancerSourceRanges: [192.0.2.0/24], ports: [{name: web, port: 80}]},
         status: {loadBalancer: {ingress: [{ip: 192.0.2.1}]}, conditions: [{type: martlet.io/NodeAddresses,
           status: "True", reason: Assigned, message: a, lastTransitionTime: "2026-01-01T00:00:00Z"}]}}
        ---
        {apiVersion: discovery.k8s.io/v1, kind: EndpointSlice, addressType: IPv4,
         metadata: {name: web-1, labels: {kubernetes.io/service-name: web}}, ports: [{name: web, port: 8080}],
         endpoints: [{addresses: [10.244.0.2], hints: {forZones: [{name: a}]}}]}
        """

    private static func node(_ name: String) -> String {
        """
        apiVersion: v1
        kind: Node
        metadata: {name: \(name), labels: {zone: \(name)}}
        spec: {taints: [{key: slow, effect: PreferNoSchedule}]}
        status:
          allocatable: {cpu: 4, memory: 8Gi, ephemeral-storage: 8Gi, pods: 110}
          images: [{names: ["busybox:latest"], sizeBytes: 1}]
          conditions: [{type: Ready, status: "True", lastHeartbeatTime: "2023-11-14T22:13:00Z"}]
        """
    }

    private static func template(labels: String, restartPolicy: String = "Always") -> String {
        """
        {metadata: {labels: {\(labels)}}, spec: {priority: 0, restartPolicy: \(restartPolicy), \
        containers: [{name: c, image: busybox, resources: {requests: {cpu: 100m, memory: 1Mi}}}]}}
        """
    }

    private static func replicaSet(_ name: String) -> String {
        """
        apiVersion: apps/v1
        kind: ReplicaSet
        metadata:
          name: \(name)
          labels: {app: web}
          annotations:
            deployment.kubernetes.io/revision: "1"
            deployment.kubernetes.io/desired-replicas: "2"
            deployment.kubernetes.io/max-replicas: "1"
        spec:
          replicas: 2
          minReadySeconds: 1
          selector: {matchLabels: {app: web, set: \(name)}}
          template: \(Self.template(labels: "app: web, set: \(name)"))
        status: {replicas: 2147483647, readyReplicas: 2147483647, availableReplicas: 1}
        """
    }

    private static let deployment = """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: web}
        spec:
          replicas: 1
          paused: true
          selector: {matchLabels: {app: web}}
          template: \(Self.template(labels: "app: web"))
        status: {replicas: 2, updatedReplicas: 1, collisionCount: 1}
        ---
        \(Self.replicaSet("old"))
        ---
        \(Self.replicaSet("older"))
        ---
        apiVersion: autoscaling/v2
        kind: HorizontalPodAutoscaler
        metadata: {name: web}
        spec:
          scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
          minReplicas: 1
          maxReplicas: 10
          behavior: {scaleUp: {policies: [{type: Percent, value: 1, periodSeconds: 15}]}}
        """

    private static let statefulSet = """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: db}
        spec:
          replicas: 2
          minReadySeconds: 1
          ordinals: {start: 1}
          updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 1, maxUnavailable: 1}}
          selector: {matchLabels: {set: db}}
          template: \(Self.template(labels: "app: web, set: db"))
          volumeClaimTemplates:
          - {metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}
        status: {collisionCount: 1}
        ---
        apiVersion: v1
        kind: PersistentVolume
        metadata: {name: data}
        spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /data}}
        ---
        apiVersion: apps/v1
        kind: ControllerRevision
        metadata: {name: db-old, labels: {set: db}}
        data: {}
        revision: 1
        ---
        apiVersion: apps/v1
        kind: DaemonSet
        metadata: {name: agent}
        spec:
          minReadySeconds: 1
          selector: {matchLabels: {set: agent}}
          template: \(Self.template(labels: "app: web, set: agent"))
        """

    private static let jobs = """
        apiVersion: batch/v1
        kind: Job
        metadata: {name: work}
        spec:
          completionMode: Indexed
          completions: 4
          parallelism: 2
          backoffLimitPerIndex: 1
          maxFailedIndexes: 1
          activeDeadlineSeconds: 600
          ttlSecondsAfterFinished: 600
          successPolicy: {rules: [{succeededIndexes: "0-2", succeededCount: 2}]}
          manualSelector: true
          selector: {matchLabels: {job: work}}
          template: \(Self.template(labels: "job: work", restartPolicy: "Never"))
        status:
          startTime: "2023-11-14T22:13:00Z"
          succeeded: 1
          failed: 1
          completedIndexes: "0"
          failedIndexes: "1"
          uncountedTerminatedPods: {succeeded: [gone], failed: [lost]}
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: work-2
          labels: {job: work}
          annotations: {batch.kubernetes.io/job-completion-index: "2", batch.kubernetes.io/job-index-failure-count: "1"}
        spec: {containers: [{name: c, image: busybox}]}
        status: {phase: Failed}
        ---
        apiVersion: batch/v1
        kind: CronJob
        metadata: {name: often}
        spec:
          schedule: "@every 1m"
          startingDeadlineSeconds: 600
          jobTemplate:
            spec: {parallelism: 1, template: \(Self.template(labels: "job: often", restartPolicy: "Never"))}
        status: {lastScheduleTime: "2023-11-14T22:00:00Z", lastSuccessfulTime: "2023-11-14T22:00:00Z"}
        """
}
