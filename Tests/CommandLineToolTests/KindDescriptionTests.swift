import Core
import Documents
import KubernetesAPI
import Testing
import Wire

@testable import CommandLineTool

/// What `describe` says of the kinds that it knows more about; the texts are kubectl's.
struct KindDescriptionTests {
    private static let now = Instant(nanosecondsSinceEpoch: 1_700_000_000 * 1_000_000_000)

    private func read<T: TypedMessage>(_ yaml: String) throws -> T {
        try T(json: YAMLReader.value(Array(yaml.utf8)).encoded)
    }

    private func pods(_ phases: String...) -> PodCounts {
        PodCounts(pods: phases.map { phase in CoreV1.Pod { $0.status.phase = .init(rawValue: phase) } })
    }

    private static let template = "{metadata: {labels: {a: x}}, spec: {containers: [{name: a, image: b}]}}"

    /// What every template of these tests looks like.
    private static let templateText = """
        Pod Template:
          Labels:  a=x
          Containers:
           a:
            Image:         b
            Port:          <none>
            Host Port:     <none>
            Environment:   <none>
            Mounts:        <none>
          Volumes:         <none>
          Node-Selectors:  <none>
          Tolerations:     <none>
        """

    @Test func configMap() throws {
        let map: CoreV1.ConfigMap = try self.read(
            """
            metadata: {name: cmx, namespace: default, labels: {a: b, c: d}, annotations: {long: "1\\n2", x: "1"}}
            data: {two: "a\\nb\\n", one: "1"}
            binaryData: {bin: AAEC}
            """
        )
        #expect(
            ConfigMapDescription(map: map).text([]) == """
                Name:         cmx
                Namespace:    default
                Labels:       a=b
                              c=d
                Annotations:  long:
                                1
                                2
                              x: 1

                Data
                ====
                one:
                ----
                1

                two:
                ----
                a
                b



                BinaryData
                ====
                bin: 3 bytes

                Events:  <none>

                """
        )
    }

    @Test func secret() throws {
        let secret: CoreV1.Secret = try self.read(
            "{metadata: {name: s, namespace: default}, type: Opaque, data: {tok: YWI=, password: cGFzc3dvcmQ=}}"
        )
        #expect(
            SecretDescription(secret: secret).text() == """
                Name:         s
                Namespace:    default
                Labels:       <none>
                Annotations:  <none>

                Type:  Opaque

                Data
                ====
                password:  8 bytes
                tok:       2 bytes

                """
        )
    }

    @Test func serviceAccount() throws {
        let account: CoreV1.ServiceAccount = try self.read(
            """
            metadata: {name: sax, namespace: default}
            imagePullSecrets: [{name: pull}]
            secrets: [{name: secx}, {name: nope}]
            """
        )
        var out = Description()
        out.write(account)
        #expect(
            out.formatted == """
                Name:                sax
                Namespace:           default
                Labels:              <none>
                Annotations:         <none>
                Image pull secrets:  pull

                """
        )
    }

    @Test func aNodeShowsItsDevicesAndThePodsOwnResources() throws {
        let slice: ResourceV1.ResourceSlice = try self.read("spec: {driver: d.io, pool: {name: p}, devices: [{}, {}]}")
        let pod: CoreV1.Pod = try self.read("spec: {resources: {requests: {cpu: 300m}}, containers: [{name: c}]}")
        let now = Instant(nanosecondsSinceEpoch: 0)
        let text = NodeDescription(node: CoreV1.Node(), pods: [pod], now: now, slices: [slice, slice]).text(nil)
        #expect(text.contains("  d.io    p     2       4\n") && text.contains("300m (0%)"))
        #expect(PodDescription(pod: pod).text(nil).contains("Resources:\n  Requests:\n    cpu:  300m\n"))
    }

    @Test func namespace() throws {
        let namespace: CoreV1.Namespace = try self.read("{metadata: {name: nsx}, status: {phase: Active}}")
        let quota: CoreV1.ResourceQuota = try self.read(
            "{metadata: {name: rq}, status: {hard: {pods: '10', memory: 1Gi}, used: {pods: '0', memory: '0'}}}"
        )
        let limits: CoreV1.LimitRange = try self.read(
            "{spec: {limits: [{type: Container, default: {cpu: 500m}, max: {memory: 1Gi}}]}}"
        )
        #expect(
            NamespaceDescription(namespace: namespace, quotas: [quota], limits: [limits]).text() == """
                Name:         nsx
                Labels:       <none>
                Annotations:  <none>
                Status:       Active

                Resource Quotas
                  Name:     rq
                  Resource  Used  Hard
                  --------  ---   ---
                  memory    0     1Gi
                  pods      0     10

                Resource Limits
                 Type       Resource  Min  Max  Default Request  Default Limit  Max Limit/Request Ratio
                 ----       --------  ---  ---  ---------------  -------------  -----------------------
                 Container  cpu       -    -    -                500m           -
                 Container  memory    -    1Gi  -                -              -

                """
        )
        #expect(
            NamespaceDescription(namespace: namespace, quotas: [], limits: []).text()
                .hasSuffix("Status:       Active\n\nNo resource quota.\n\nNo LimitRange resource.\n")
        )
    }

    @Test func persistentVolume() throws {
        let volume: CoreV1.PersistentVolume = try self.read(
            """
            metadata: {name: pvl, finalizers: [kubernetes.io/pv-protection]}
            spec:
              capacity: {storage: 1Gi}
              accessModes: [ReadOnlyMany, ReadWriteOnce]
              persistentVolumeReclaimPolicy: Retain
              storageClassName: fast
              volumeMode: Filesystem
              claimRef: {namespace: default, name: pvcy}
              local: {path: /x}
              nodeAffinity:
                required: {nodeSelectorTerms: [{matchExpressions: [{key: a, operator: In, values: [b, c]}]}]}
            status: {phase: Bound}
            """
        )
        let text = PersistentVolumeDescription(volume: volume, now: Self.now).text([])
        #expect(
            text == """
                Name:              pvl
                Labels:            <none>
                Annotations:       <none>
                Finalizers:        [kubernetes.io/pv-protection]
                StorageClass:      fast
                Status:            Bound
                Claim:             default/pvcy
                Reclaim Policy:    Retain
                Access Modes:      RWO,ROX
                VolumeMode:        Filesystem
                Capacity:          1Gi
                Node Affinity:     \("")
                  Required Terms:  \("")
                    Term 0:        a in [b, c]
                Message:           \("")
                Source:
                    Type:  LocalVolume (a persistent volume backed by local storage on a node)
                    Path:  /x
                Events:    <none>

                """
        )
    }

    @Test func persistentVolumeClaim() throws {
        let claim: CoreV1.PersistentVolumeClaim = try self.read(
            """
            metadata: {name: pvcy, namespace: default, finalizers: [kubernetes.io/pvc-protection]}
            spec:
              accessModes: [ReadWriteOnce]
              storageClassName: fast
              volumeMode: Filesystem
              volumeName: pvl
              dataSource: {kind: PersistentVolumeClaim, name: pvcx}
            status: {phase: Bound, accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}}
            """
        )
        let pod: CoreV1.Pod = try self.read(
            "{metadata: {name: web}, spec: {volumes: [{name: v, persistentVolumeClaim: {claimName: pvcy}}]}}"
        )
        let text = PersistentVolumeClaimDescription(claim: claim, pods: [pod], now: Self.now).text([])
        #expect(
            text == """
                Name:          pvcy
                Namespace:     default
                StorageClass:  fast
                Status:        Bound
                Volume:        pvl
                Labels:        <none>
                Annotations:   <none>
                Finalizers:    [kubernetes.io/pvc-protection]
                Capacity:      1Gi
                Access Modes:  RWO
                VolumeMode:    Filesystem
                DataSource:
                  Kind:   PersistentVolumeClaim
                  Name:   pvcx
                Used By:  web
                Events:   <none>

                """
        )
    }

    @Test func replicaSet() throws {
        let set: AppsV1.ReplicaSet = try self.read(
            """
            metadata: {name: web, namespace: default}
            spec: {replicas: 3, selector: {matchLabels: {a: x}}, template: \(Self.template)}
            status: {replicas: 2}
            """
        )
        #expect(
            ReplicaSetDescription(set, pods: self.pods("Running", "Pending", "Pending")).text([]) == """
                Name:         web
                Namespace:    default
                Selector:     a=x
                Labels:       <none>
                Annotations:  <none>
                Replicas:     2 current / 3 desired
                Pods Status:  1 Running / 2 Waiting / 0 Succeeded / 0 Failed
                \(Self.templateText)
                Events:            <none>

                """
        )
    }

    @Test func statefulSet() throws {
        let set: AppsV1.StatefulSet = try self.read(
            """
            metadata: {name: sts, namespace: default, creationTimestamp: "2026-12-22T12:19:52Z"}
            spec:
              replicas: 3
              selector: {matchLabels: {a: x}}
              template: \(Self.template)
              serviceName: db
              podManagementPolicy: Parallel
              persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete, whenScaled: Retain}
              updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
              volumeClaimTemplates:
              - metadata: {name: data, annotations: {x: z}}
                spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
            status: {replicas: 1}
            """
        )
        #expect(
            StatefulSetDescription(set: set, pods: self.pods("Pending")).text([]) == """
                Name:                   sts
                Namespace:              default
                CreationTimestamp:      Tue, 22 Dec 2026 12:19:52 +0000
                Selector:               a=x
                Labels:                 <none>
                Annotations:            <none>
                Service Name:           db
                Pod Management Policy:  Parallel
                Replicas:               3 desired | 1 total
                Update Strategy:        RollingUpdate
                  Partition:            0
                Persistent Volume Claim Retention Policy:
                  WhenDeleted:  Delete
                  WhenScaled:   Retain
                Pods Status:    0 Running / 1 Waiting / 0 Succeeded / 0 Failed
                \(Self.templateText)
                Volume Claims:
                  Name:          data
                  StorageClass:  \("")
                  Labels:        <none>
                  Annotations:   x=z
                  Capacity:      1Gi
                  Access Modes:  [ReadWriteOnce]
                Events:          <none>

                """
        )
    }

    @Test func daemonSet() throws {
        let set: AppsV1.DaemonSet = try self.read(
            """
            metadata: {name: ds, namespace: default}
            spec: {selector: {matchLabels: {a: x}}, template: \(Self.template)}
            status: {desiredNumberScheduled: 2, currentNumberScheduled: 1}
            """
        )
        #expect(
            DaemonSetDescription(set: set, pods: self.pods("Failed")).text([]) == """
                Name:           ds
                Namespace:      default
                Selector:       a=x
                Node-Selector:  <none>
                Labels:         <none>
                Annotations:    <none>
                Desired Number of Nodes Scheduled: 2
                Current Number of Nodes Scheduled: 1
                Number of Nodes Scheduled with Up-to-date Pods: 0
                Number of Nodes Scheduled with Available Pods: 0
                Number of Nodes Misscheduled: 0
                Pods Status:  0 Running / 0 Waiting / 0 Succeeded / 1 Failed
                \(Self.templateText)
                Events:            <none>

                """
        )
    }

    @Test func job() throws {
        let job: BatchV1.Job = try self.read(
            """
            metadata: {name: jobx, namespace: default}
            spec:
              parallelism: 2
              completions: 3
              completionMode: NonIndexed
              suspend: false
              backoffLimit: 6
              activeDeadlineSeconds: 1000
              selector: {matchLabels: {a: x}}
              template: \(Self.template)
            status: {active: 2, ready: 0, startTime: "2026-12-22T12:20:45Z"}
            """
        )
        #expect(
            JobDescription(job: job).text([]) == """
                Name:                     jobx
                Namespace:                default
                Selector:                 a=x
                Labels:                   <none>
                Annotations:              <none>
                Parallelism:              2
                Completions:              3
                Completion Mode:          NonIndexed
                Suspend:                  false
                Backoff Limit:            6
                Start Time:               Tue, 22 Dec 2026 12:20:45 +0000
                Active Deadline Seconds:  1000s
                Pods Statuses:            2 Active (0 Ready) / 0 Succeeded / 0 Failed
                \(Self.templateText)
                Events:            <none>

                """
        )
    }

    @Test func cronJob() throws {
        let job: BatchV1.CronJob = try self.read(
            """
            metadata: {name: crony, namespace: default}
            spec:
              schedule: "*/5 * * * *"
              concurrencyPolicy: Allow
              suspend: true
              successfulJobsHistoryLimit: 5
              failedJobsHistoryLimit: 1
              startingDeadlineSeconds: 60
              jobTemplate:
                spec:
                  parallelism: 3
                  template: {spec: {containers: [{name: a, image: b}], volumes: [{name: x, emptyDir: {}}]}}
            """
        )
        #expect(
            CronJobDescription(job: job).text([]) == """
                Name:                          crony
                Namespace:                     default
                Labels:                        <none>
                Annotations:                   <none>
                Schedule:                      */5 * * * *
                Concurrency Policy:            Allow
                Suspend:                       True
                Time Zone:                     <unset>
                Successful Job History Limit:  5
                Failed Job History Limit:      1
                Starting Deadline Seconds:     60s
                Selector:                      <unset>
                Parallelism:                   3
                Completions:                   <unset>
                Pod Template:
                  Labels:  <none>
                  Containers:
                   a:
                    Image:        b
                    Port:         <none>
                    Host Port:    <none>
                    Environment:  <none>
                    Mounts:       <none>
                  Volumes:
                   x:
                    Type:            EmptyDir (a temporary directory that shares a pod's lifetime)
                    Medium:          \("")
                    SizeLimit:       <unset>
                  Node-Selectors:    <none>
                  Tolerations:       <none>
                Last Schedule Time:  <unset>
                Active Jobs:         <none>
                Events:              <none>

                """
        )
    }

    /// An amount beyond all numbers once ended the program.
    @Test func podsMayAskForAnything() throws {
        let pod: CoreV1.Pod = try self.read(
            "{metadata: {name: a}, spec: {containers: [{name: a, resources: {requests: {cpu: '1e18'}}}]}}"
        )
        let node: CoreV1.Node = try self.read("{status: {allocatable: {cpu: 1n}}}")
        var out = Description()
        AllocatedResources(pods: [pod], allocatable: node.status.allocatable).write(&out, now: Self.now)
        #expect(out.text.contains("(\(Int64.max)%)"))
    }

    @Test func ingress() throws {
        let ingress: NetworkingV1.Ingress = try self.read(
            """
            metadata: {name: ingx, namespace: default}
            spec:
              ingressClassName: nginx
              tls: [{hosts: [a.b, c.d], secretName: t}, {hosts: [x.y]}]
              rules:
              - host: a.b
                http:
                  paths:
                  - {path: /x, backend: {service: {name: web, port: {number: 80}}}}
                  - {path: /y, backend: {service: {name: gone, port: {name: http}}}}
                  - {path: /z, backend: {resource: {apiGroup: g, kind: K, name: n1}}}
            status: {loadBalancer: {ingress: [{ip: 9.9.9.9}, {hostname: h.example}]}}
            """
        )
        let service: CoreV1.Service = try self.read("{spec: {ports: [{name: p, port: 80}]}}")
        let slice: DiscoveryV1.EndpointSlice = try self.read(
            """
            ports: [{name: p, port: 8080}, {name: other, port: 1}]
            endpoints:
            - addresses: [10.0.0.1]
            - addresses: ["fd00::2"]
            - addresses: [10.0.0.3]
            - addresses: [10.0.0.4]
            """
        )
        let gone = StatusError.notFound(GroupResource(group: "", resource: "services"), "gone")
        let backends = [
            "web": IngressDescription.Backend(service: .success(service), slices: [slice]),
            "gone": IngressDescription.Backend(service: .failure(gone), slices: []),
        ]
        #expect(IngressDescription.services(of: ingress) == ["web", "gone"])
        #expect(
            IngressDescription(ingress: ingress, backends: backends).text([]) == """
                Name:             ingx
                Labels:           <none>
                Namespace:        default
                Address:          9.9.9.9,h.example
                Ingress Class:    nginx
                Default backend:  <default>
                TLS:
                  t terminates a.b,c.d
                  SNI routes x.y
                Rules:
                  Host        Path  Backends
                  ----        ----  --------
                  a.b         \("")
                              /x   web:80 (10.0.0.1:8080,[fd00::2]:8080,10.0.0.3:8080 + 1 more...)
                              /y   gone:http (<error: services "gone" not found>)
                              /z   APIGroup: g, Kind: K, Name: n1
                Annotations:  <none>
                Events:       <none>

                """
        )
    }
}
