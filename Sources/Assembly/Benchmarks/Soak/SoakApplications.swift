internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// The applications of a soak, each a Deployment with a PVC, a Service, a NetworkPolicy and an Ingress.
struct SoakApplications {
    private static let namespace = "soak-applications"
    /// Each application lives until this many newer ones exist.
    private static let aliveMax = 5

    let client: KubernetesClient
    let image: String

    /// Creates applications at a steady pace until `end`, then deletes the last ones and waits until they are gone.
    /// - Returns: the number of applications that were created.
    func run(every interval: Duration, until end: ContinuousClock.Instant) async throws -> Int {
        _ = try await self.client.create(CoreV1.Namespace { $0.metadata.name = Self.namespace })
        var count = 0
        while ContinuousClock.now < end {
            let next = ContinuousClock.now + interval
            try await self.create("app-\(count)")
            count += 1
            if count > Self.aliveMax { try await self.delete("app-\(count - Self.aliveMax - 1)") }
            try await ContinuousClock().sleep(until: next)
        }
        for index in max(0, count - Self.aliveMax)..<count { try await self.delete("app-\(index)") }
        let limit = ContinuousClock.now + .seconds(120)
        while true {
            let pods: ObjectList<CoreV1.Pod> = try await self.client.list(namespace: Self.namespace)
            let volumes: ObjectList<CoreV1.PersistentVolume> = try await self.client.list()
            if pods.items.isEmpty, volumes.items.isEmpty { return count }
            guard ContinuousClock.now < limit else {
                throw BenchError(message: "\(pods.items.count) pods and \(volumes.items.count) volumes are stuck")
            }
            try await Task.sleep(for: .seconds(1))
        }
    }

    private func create(_ name: String) async throws {
        let labels = "{app: \(name)}"
        try await self.create(
            CoreV1.PersistentVolumeClaim.self,
            name,
            spec: "{accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}"
        )
        try await self.create(
            AppsV1.Deployment.self,
            name,
            spec: """
                selector: {matchLabels: \(labels)}
                template:
                  metadata: {labels: \(labels)}
                  spec:
                    terminationGracePeriodSeconds: 1
                    volumes: [{name: data, persistentVolumeClaim: {claimName: \(name)}}]
                    containers:
                    - name: c
                      image: "\(self.image)"
                      imagePullPolicy: IfNotPresent
                      volumeMounts: [{name: data, mountPath: /data}]
                """
        )
        try await self.create(CoreV1.Service.self, name, spec: "{selector: \(labels), ports: [{port: 80}]}")
        try await self.create(
            NetworkingV1.NetworkPolicy.self,
            name,
            spec: "{podSelector: {matchLabels: \(labels)}, ingress: [{from: [{podSelector: {}}]}]}"
        )
        try await self.create(
            NetworkingV1.Ingress.self,
            name,
            spec: """
                rules:
                - host: \(name).soak.test
                  http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: \(name), port: {number: 80}}}}]}
                """
        )
    }

    /// - Parameter spec: in YAML.
    private func create<Object: BuiltInObject>(_ type: Object.Type, _ name: String, spec: String) async throws {
        let json: JSONValue = [
            "metadata": ["name": .string(name), "namespace": .string(Self.namespace)],
            "spec": try YAMLReader.value(Array(spec.utf8)),
        ]
        _ = try await self.client.create(try Object(json: json.encoded))
    }

    private func delete(_ name: String) async throws {
        try await self.client.delete(NetworkingV1.Ingress.self, namespace: Self.namespace, name: name)
        try await self.client.delete(NetworkingV1.NetworkPolicy.self, namespace: Self.namespace, name: name)
        try await self.client.delete(CoreV1.Service.self, namespace: Self.namespace, name: name)
        try await self.client.delete(AppsV1.Deployment.self, namespace: Self.namespace, name: name)
        try await self.client.delete(CoreV1.PersistentVolumeClaim.self, namespace: Self.namespace, name: name)
    }
}
