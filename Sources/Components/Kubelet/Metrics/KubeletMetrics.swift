internal import Core
internal import KubernetesAPI
internal import Linux
internal import Wire

/// `/metrics` and the paths below it, with Kubernetes' metric names, in the Prometheus text format.
struct KubeletMetrics {
    let context: KubeletContext
    let provider: StatsProvider
    let pods: PodManager

    /// Returns the metrics for a path below `/metrics`; nil for an unknown path.
    func text(_ path: ArraySlice<String>) async -> String? {
        switch path {
        case []: await self.own()
        case ["resource"]: await ResourceMetrics(context: self.context).text()
        case ["cadvisor"]: await ContainerMetrics(context: self.context).text()
        case ["probes"]: self.probes()
        default: nil
        }
    }

    /// The kubelet's own metrics.
    private func own() async -> String {
        var writer = MetricsWriter()
        writer.add(
            "kubernetes_build_info",
            .gauge,
            "Build information.",
            [(MetricsWriter.label("git_version", ProductVersion.kubernetes), 1)]
        )
        writer.add(
            "kubelet_node_name",
            .gauge,
            "The name of the node; the value is always 1.",
            [(MetricsWriter.label("node", self.context.node.name), 1)]
        )
        let sandboxes = (try? await self.context.cri.listPodSandboxes()) ?? []
        let running = sandboxes.filter { $0.state == .sandboxReady }.count
        writer.add("kubelet_running_pods", .gauge, "Pods with a running sandbox.", running)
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
        writer.add(
            "kubelet_http_requests_total",
            .counter,
            "Requests to the kubelet's server.",
            self.provider.counters.requests.map { request, count in
                let labels = MetricsWriter.labels([
                    "long_running": request.isLongRunning ? "true" : "false", "method": request.method,
                    "path": request.path, "server_type": "readwrite",
                ])
                return (labels, count)
            }
        )
        await VolumeMetrics(provider: self.provider, pods: self.pods).add(to: &writer)
        return writer.text
    }

    private static func name(of state: CRI.ContainerState) -> String {
        switch state {
        case .containerCreated: "created"
        case .containerRunning: "running"
        case .containerExited: "exited"
        default: "unknown"
        }
    }

    private func probes() -> String {
        var writer = MetricsWriter()
        writer.add(
            "prober_probe_total",
            .counter,
            "Container probes, by result.",
            self.provider.counters.probes.map { probe, count in
                let labels = MetricsWriter.labels([
                    "container": probe.container, "namespace": probe.namespace, "pod": probe.pod,
                    "pod_uid": probe.podUID, "probe_type": probe.kind.rawValue, "result": probe.result,
                ])
                return (labels, count)
            }
        )
        return writer.text
    }
}

extension KubeletMetrics {
    /// `kubelet_volume_stats_…`: the usage of the volumes of PVCs.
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
        }

        /// Returns the usage of each PVC. A PVC that several pods use is reported once.
        private func usages() async -> [(labels: String, usage: FileSystemUsage)] {
            var usages: [String: FileSystemUsage] = [:]
            for pod in self.pods.pods {
                let places = self.pods.volumePlaces(uid: pod.metadata.uid)
                for volume in pod.spec.volumes {
                    guard let claim = pod.claimName(of: volume), let place = places[volume.name] else { continue }
                    let labels = MetricsWriter.labels([
                        "namespace": pod.metadata.namespace, "persistentvolumeclaim": claim,
                    ])
                    if usages[labels] == nil { usages[labels] = await self.provider.usage(ofVolumeAt: place, pod) }
                }
            }
            return usages.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
        }
    }
}
