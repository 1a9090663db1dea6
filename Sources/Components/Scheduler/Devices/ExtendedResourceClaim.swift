internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The ResourceClaim that the scheduler makes for a pod's extended resources that DeviceClasses provide (KEP-5004).
struct ExtendedResourceClaim {
    /// The devices of one resource for one container.
    private struct Need {
        var container: String
        var request: String
        var count: Int64
        /// True for an init container that ends before the next one starts.
        var isBrief: Bool
    }

    /// The claim to create. Its name only stands in messages: the API server generates the real one.
    private(set) var claim = ResourceV1.ResourceClaim()
    /// The requests whose devices each container gets, for the pod's status.
    private(set) var mappings: [CoreV1.ContainerExtendedResourceRequest] = []

    /// - Parameter classes: the name of the class for each resource.
    init(for pod: CoreV1.Pod, classes: [String: String]) {
        self.claim.metadata = MetaV1.ObjectMeta {
            $0.namespace = pod.metadata.namespace
            $0.name = "<extended-resources>"
            $0.generateName = "\(pod.metadata.name)-extended-resources-"
            $0.annotations = [ResourceClaims.extendedAnnotation: "true"]
            $0.ownerReferences = [
                MetaV1.OwnerReference {
                    $0.apiVersion = "v1"
                    $0.kind = "Pod"
                    $0.name = pod.metadata.name
                    $0.uid = pod.metadata.uid
                    $0.controller = true
                }
            ]
        }
        for (resource, className) in classes.sorted(by: { $0.key < $1.key }) {
            self.add(Self.needs(for: resource, in: pod.spec), of: resource, className: className)
        }
        self.claim.spec.devices.requests.sort { $0.name < $1.name }
    }

    /// The pod for which the scheduler has made a claim; nil for other claims.
    static func owner(of claim: ResourceV1.ResourceClaim) -> ObjectKey? {
        guard claim.metadata.annotations[ResourceClaims.extendedAnnotation] == "true" else { return nil }
        let owner = claim.metadata.ownerReferences.first { $0.controller == true }
        return owner.map { ObjectKey(namespace: claim.metadata.namespace, name: $0.name) }
    }

    private static func needs(for resource: String, in spec: CoreV1.PodSpec) -> [Need] {
        let initial = spec.initContainers
        return (initial + spec.containers).enumerated().compactMap { place, container in
            let requests = container.resources.requests
            guard let count = requests[resource]?.amount.value, count > 0 else { return nil }
            return Need(
                container: container.name,
                request: "container-\(place)-request-\(requests.keys.count { $0 < resource })",
                count: count,
                isBrief: place < initial.count && !container.isSidecar
            )
        }
    }

    /// Init containers borrow the devices of the containers that start after them. Those that need more share one
    /// further request.
    private mutating func add(_ needs: [Need], of resource: String, className: String) {
        let lasting = needs.filter { !$0.isBrief }
        var borrowers: [(rest: Need, lenders: [Need])] = []
        for (place, need) in needs.enumerated() where need.isBrief {
            var rest = need
            var lenders = [Need]()
            for later in needs[place...] where !later.isBrief && rest.count > 0 {
                lenders.append(later)
                rest.count -= later.count
            }
            borrowers.append((rest, lenders))
        }
        let largest = borrowers.map(\.rest).filter { $0.count > 0 }.min { $0.count > $1.count }
        let further = largest.map { [$0] } ?? []
        for need in lasting { self.give([need], of: resource, to: need.container) }
        for (rest, lenders) in borrowers {
            self.give(rest.count > 0 ? lenders + further : lenders, of: resource, to: rest.container)
        }
        self.claim.spec.devices.requests += (lasting + further).map { need in
            ResourceV1.DeviceRequest {
                $0.name = need.request
                $0.exactly = ResourceV1.ExactDeviceRequest {
                    $0.deviceClassName = className
                    $0.allocationMode = "ExactCount"
                    $0.count = need.count
                }
            }
        }
    }

    private mutating func give(_ needs: [Need], of resource: String, to container: String) {
        self.mappings += needs.map { need in
            CoreV1.ContainerExtendedResourceRequest {
                $0.containerName = container
                $0.resourceName = resource
                $0.requestName = need.request
            }
        }
    }
}
