internal import Core
internal import KubernetesAPI
internal import Linux

/// `/metrics` and the paths below it, with Kubernetes' metric names, in the Prometheus text format.
struct KubeletMetrics {
    let context: KubeletContext
    let provider: StatsProvider
    let pods: PodManager

    /// Returns the metrics for a path below `/metrics`; nil for an unknown path.
    func text(_ path: ArraySlice<String>) async -> String? {
        var writer = MetricsWriter()
        switch path {
        case []: await self.addOwn(to: &writer)
        case ["resource"]: return await ResourceMetrics(provider: self.provider).text()
        case ["cadvisor"]: await ContainerMetrics(provider: self.provider, pods: self.pods.pods).add(to: &writer)
        case ["probes"]: self.context.counters.probeRegistry.write(to: &writer)
        case ["slis"]: writer.addIndicators(self.context.counters.health)
        default: return nil
        }
        return writer.text
    }

    private func addOwn(to writer: inout MetricsWriter) async {
        writer.add(
            "kubelet_node_name",
            .gauge,
            "The name of the node; the value is always 1.",
            [(MetricsWriter.label("node", self.context.node.name), 1)]
        )
        if let sandboxes = try? await self.context.cri.listPodSandboxes() {
            let running = sandboxes.count { $0.state == .sandboxReady }
            writer.add("kubelet_running_pods", .gauge, "Pods with a running sandbox.", running)
        }
        let containers = (try? await self.context.cri.listContainers()) ?? []
        let states = Dictionary(grouping: containers) { Self.name(of: $0.state) }.mapValues(\.count)
        writer.add(
            "kubelet_running_containers",
            .gauge,
            "Containers by their state.",
            states.map { (MetricsWriter.label("container_state", $0.key), $0.value) }
        )
        let desired = self.pods.pods
        writer.add(
            "kubelet_desired_pods",
            .gauge,
            "Pods that the kubelet is to run.",
            Dictionary(grouping: desired, by: StaticPod.isStatic).map { isStatic, pods in
                (MetricsWriter.label("static", isStatic ? "true" : "false"), pods.count)
            }
        )
        let now = self.context.clock.now()
        let certificates = Dictionary(grouping: self.pods.certificates) {
            MetricsWriter.labels(["signer_name": $0.projection.signerName, "state": $0.metricState(wall: now)])
        }
        let counts = certificates.map { ($0.key, $0.value.count) }
        writer.add("kubelet_podcertificate_states", .gauge, "Certificates of pods, by their state.", counts)
        LifecycleCounters.addGauges(of: desired, to: &writer)
        await VolumeMetrics(provider: self.provider, pods: self.pods).add(to: &writer)
        self.context.metrics.write(to: &writer)
        writer.addBuildInfo()
        writer.addProcess()
    }

    private static func name(of state: CRI.ContainerState) -> String {
        switch state {
        case .containerCreated: "created"
        case .containerRunning: "running"
        case .containerExited: "exited"
        default: "unknown"
        }
    }
}

extension KubeletMetrics {
    /// The number of volumes, and the usage of those of PVCs.
    private struct VolumeMetrics {
        let provider: StatsProvider
        let pods: PodManager

        func add(to writer: inout MetricsWriter) async {
            let usages = await self.usages()
            func add(_ name: String, help: String, value: (FileSystemUsage) -> UInt64) {
                writer.add("kubelet_volume_stats_" + name, .gauge, help, usages.map { ($0.labels, value($0.usage)) })
            }
            add("available_bytes", help: "Bytes that are left in the volume.") { $0.availableBytes }
            add("capacity_bytes", help: "Bytes that the volume can hold.") { $0.capacityBytes }
            add("inodes", help: "Files that the volume can hold.") { $0.inodes }
            add("inodes_free", help: "Files for which there is still room.") { $0.inodesFree }
            add("inodes_used", help: "Files of the volume.") { $0.inodes - min($0.inodesFree, $0.inodes) }
            add("used_bytes", help: "Bytes of the volume that are taken.") { $0.usedBytes }
            writer.add("volume_manager_total_volumes", .gauge, "Volumes that are wanted and mounted.", self.counts())
        }

        private func counts() -> [(labels: String, Int)] {
            var counts: [String: (desired: Int, actual: Int)] = [:]
            for pod in self.pods.pods where !pod.status.isOver {
                let places = self.pods.volumePlaces(uid: pod.metadata.uid)
                for volume in pod.spec.volumesToMount {
                    let place = places[volume.name]
                    let plugin = Self.plugin(of: volume.spec.volumeSource, at: place)
                    counts[plugin, default: (0, 0)].desired += 1
                    if place != nil { counts[plugin, default: (0, 0)].actual += 1 }
                }
            }
            return counts.flatMap { plugin, count in
                [("desired_state_of_world", count.desired), ("actual_state_of_world", count.actual)].map {
                    (MetricsWriter.labels(["plugin_name": plugin, "state": $0.0]), $0.1)
                }
            }
        }

        /// Returns Kubernetes' name of a volume's plugin, which is part of the path of all but host paths.
        private static func plugin(of source: CoreV1.VolumeSource, at place: String?) -> String {
            guard source.hostPath == nil else { return "kubernetes.io/host-path" }
            let folder = place?.split(separator: "/").last { $0.hasPrefix("kubernetes.io~") }
            return folder.map { String($0).replacing("~", with: "/") } ?? "N/A"
        }

        /// Returns the usage of each PVC. A PVC that several pods use is reported once.
        private func usages() async -> [(labels: String, usage: FileSystemUsage)] {
            var claims: [String: (place: String, pod: CoreV1.Pod)] = [:]
            for pod in self.pods.pods {
                let places = self.pods.volumePlaces(uid: pod.metadata.uid)
                for volume in pod.spec.volumes {
                    guard let claim = pod.claimName(of: volume), let place = places[volume.name] else { continue }
                    let labels = MetricsWriter.labels([
                        "namespace": pod.metadata.namespace, "persistentvolumeclaim": claim,
                    ])
                    if claims[labels] == nil { claims[labels] = (place, pod) }
                }
            }
            let sorted = claims.sorted { $0.key < $1.key }
            let usages = await sorted.mapAtOnce { await self.provider.usage(ofVolumeAt: $0.value.place, $0.value.pod) }
            return zip(sorted, usages).compactMap { claim, usage in usage.map { (claim.key, $0) } }
        }
    }
}
