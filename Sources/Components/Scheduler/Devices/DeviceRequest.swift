internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// A request of a ResourceClaim, with the ways to meet it.
struct DeviceRequest {
    /// A `matchAttribute` or `distinctAttribute` of the claim.
    struct Constraint {
        /// Its number among the constraints of all of the pod's claims.
        var number: Int
        var attribute: String
        var isDistinct: Bool
    }

    /// The request's `exactly`, or an element of its `firstAvailable` (KEP-4816).
    struct Option {
        /// The name in allocations: `request` or `request/subrequest`.
        var name: String
        /// The claim and request, for messages.
        var origin: String
        var className: String
        var selections: [DeviceSelection]
        /// The number of devices; nil for all that are selected.
        var count: Int?
        var isAdmin: Bool
        var tolerations: [ResourceV1.DeviceToleration]
        var capacity: [String: Quantity]
        var constraints: [Constraint]

        func selects(_ device: PublishedDevice, steps: inout Int) throws(AllocationFailure) -> Bool {
            for selection in self.selections where try !selection.selects(device, steps: &steps) { return false }
            return true
        }
    }

    /// The place of its claim among the pod's.
    let claim: Int
    let name: String
    /// The options, the most wanted first.
    private(set) var options: [Option] = []

    /// - Parameter firstConstraint: the number of the claim's first constraint.
    /// - Throws: the reason why no node is feasible.
    init(
        _ request: ResourceV1.DeviceRequest,
        of claim: ResourceV1.ResourceClaim,
        at place: Int,
        firstConstraint: Int,
        classes: DeviceClasses
    ) throws(Rejection) {
        self.name = request.name
        self.claim = place
        let owner = "claim \(ObjectKey(claim.metadata))"
        let exact = request.exactly.map { exact in
            ResourceV1.DeviceSubRequest {
                $0.name = request.name
                $0.deviceClassName = exact.deviceClassName
                $0.selectors = exact.selectors
                $0.allocationMode = exact.allocationMode
                $0.count = exact.count
                $0.tolerations = exact.tolerations
                $0.capacity = exact.capacity
            }
        }
        for spec in exact.map({ [$0] }) ?? request.firstAvailable {
            let name = exact == nil ? "\(request.name)/\(spec.name)" : request.name
            guard let ofClass = classes.selection(of: spec.deviceClassName) else {
                throw Rejection("request \(name): device class \(spec.deviceClassName) does not exist", isFinal: true)
            }
            let constraints = claim.spec.devices.constraints.enumerated().filter {
                $1.requests.isEmpty || $1.requests.contains(name) || $1.requests.contains(request.name)
            }
            self.options.append(
                Option(
                    name: name,
                    origin: "\(owner), request \(spec.name)",
                    className: spec.deviceClassName,
                    selections: [ofClass, DeviceSelection(spec.selectors, of: owner)],
                    count: spec.allocationMode == "All" ? nil : max(1, Int(Int32(clamping: spec.count))),
                    isAdmin: request.exactly?.adminAccess == true,
                    tolerations: spec.tolerations,
                    capacity: spec.capacity?.requests.mapValues(\.amount) ?? [:],
                    constraints: constraints.map { number, constraint in
                        Constraint(
                            number: firstConstraint + number,
                            attribute: constraint.matchAttribute ?? constraint.distinctAttribute ?? "",
                            isDistinct: constraint.matchAttribute == nil
                        )
                    }
                )
            )
        }
        guard !self.options.isEmpty else {
            throw Rejection("resource \(owner), request \(request.name): unknown request type", isFinal: true)
        }
    }
}
