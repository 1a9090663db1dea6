package import KubernetesAPI

extension APIServer {
    /// The resource that lists and watches all pods, each reduced to the fields that NetworkPolicies depend on. Nodes
    /// are granted it instead of the right to read all pods. It is not stored, and discovery does not list it.
    package static let podAddresses = GroupVersionResource(group: "martlet.io", version: "v1", resource: "podaddresses")
}

/// Serves `APIServer.podAddresses` as a view of the stored pods, so that it is never behind them or incomplete.
struct PodAddressEndpoint: Sendable {
    /// The mirror annotation has the UID of a static pod's sandbox; the others are those of a watch's bookmark.
    private static let annotations: Set<String> = [
        CoreV1.Pod.mirrorAnnotation, "k8s.io/initial-events-end",
    ]

    let service: ResourceService

    /// Answers a request that was authorized for `APIServer.podAddresses`.
    func respond(_ request: ServerRequest) async throws -> ServerResponse {
        guard request.info.name.isEmpty, ["list", "watch"].contains(request.info.verb) else {
            throw StatusError.methodNotAllowed
        }
        // Selectors see the whole pod, and so could test the fields that are left out.
        let terms = (request.query["fieldSelector"] ?? "").split(separator: ",")
        guard terms.allSatisfy({ $0.hasPrefix("status.phase") }) else {
            throw StatusError.badRequest("the only field selector of podaddresses is status.phase")
        }
        guard var representation = Negotiation.choose(request, forms: []) else {
            throw Negotiation.notAcceptable(request)
        }
        representation.isPodAddress = true
        var forPods = request
        forPods.info.group = ""
        forPods.info.resource = "pods"
        let call = try self.service.resolve(forPods)
        let encoder = self.service.encoder(call, representation)
        guard request.info.verb == "watch" else { return try await self.service.list(call, encoder) }
        return try await self.service.watch(call, encoder)
    }

    /// A pod's name, labels, node, addresses, named ports, phase and readiness, and nothing else.
    static func reduced(_ pod: CoreV1.Pod) -> CoreV1.Pod {
        let metadata = pod.metadata
        let spec = pod.spec
        let status = pod.status
        return CoreV1.Pod {
            $0.metadata = MetaV1.ObjectMeta {
                $0.namespace = metadata.namespace
                $0.name = metadata.name
                $0.uid = metadata.uid
                $0.resourceVersion = metadata.resourceVersion
                $0.deletionTimestamp = metadata.deletionTimestamp
                $0.labels = metadata.labels
                $0.annotations = metadata.annotations.filter { Self.annotations.contains($0.key) }
            }
            $0.spec.nodeName = spec.nodeName
            $0.spec.hostNetwork = spec.hostNetwork
            $0.spec.containers = spec.containers.compactMap(Self.namedPorts)
            $0.spec.initContainers = spec.initContainers.compactMap(Self.namedPorts)
            $0.status.phase = status.phase
            $0.status.podIP = status.podIP
            $0.status.podIPs = status.podIPs
            $0.status.conditions = status.conditions.filter { $0.type == .ready }.map { ready in
                CoreV1.PodCondition {
                    $0.type = ready.type
                    $0.status = ready.status
                }
            }
        }
    }

    /// A container's named ports, and the restart policy that marks a sidecar; nil if it has no named port.
    private static func namedPorts(of container: CoreV1.Container) -> CoreV1.Container? {
        let ports = container.ports.filter { !$0.name.isEmpty }.map { port in
            CoreV1.ContainerPort {
                $0.name = port.name
                $0.protocol = port.protocol
                $0.containerPort = port.containerPort
            }
        }
        return ports.isEmpty
            ? nil
            : CoreV1.Container {
                $0.ports = ports
                $0.restartPolicy = container.restartPolicy
            }
    }
}

extension Representation {
    /// The part of an object that the client may see.
    func visiblePart(of object: Message) -> Message {
        self.isPodAddress ? PodAddressEndpoint.reduced(CoreV1.Pod(underlying: object)).underlying : object
    }
}
