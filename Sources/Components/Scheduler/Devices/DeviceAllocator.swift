internal import APIRules
internal import KubernetesAPI
internal import KubernetesClient
internal import Wire

/// The allocator of structured parameters (KEP-4381): finds devices for all of a pod's unallocated claims at once.
struct DeviceAllocator {
    typealias Device = DeviceInventory.Device

    private struct Selector {
        var expression: String
        var program: DeviceSelectorProgram
        /// The request's location, for messages.
        var origin: String
    }

    private struct Request {
        var claim: Int
        var spec: ResourceV1beta1.DeviceRequest
        var deviceClass: ResourceV1beta1.DeviceClassSpec
        var selectors: [Selector]
        /// The request's constraints, as indices into `attributes`.
        var constraints: [Int]
    }

    private let claims: [ResourceV1beta1.ResourceClaim]
    private var requests: [Request] = []
    /// The `matchAttribute` of each constraint of each claim.
    private var attributes: [String] = []

    /// - Throws: the reason why no node is feasible.
    init(_ claims: [ResourceV1beta1.ResourceClaim], classes: [String: ResourceV1beta1.DeviceClassSpec])
        throws(Rejection)
    {
        self.claims = claims
        for (place, claim) in claims.enumerated() {
            let (constraints, first) = (claim.spec.devices.constraints, self.attributes.count)
            self.attributes += constraints.map { $0.matchAttribute ?? "" }
            for request in claim.spec.devices.requests {
                let (name, className) = (request.name, request.deviceClassName)
                guard let deviceClass = classes[className] else {
                    throw Rejection("request \(name): device class \(className) does not exist", isFinal: true)
                }
                let selectors =
                    try Self.compile(deviceClass.selectors, of: "class \(className)")
                    + Self.compile(request.selectors, of: "claim \(ObjectKey(claim.metadata))")
                let own = constraints.indices.filter {
                    constraints[$0].requests.isEmpty || constraints[$0].requests.contains(name)
                }
                self.requests.append(
                    Request(
                        claim: place,
                        spec: request,
                        deviceClass: deviceClass,
                        selectors: selectors,
                        constraints: own.map { first + $0 }
                    )
                )
            }
        }
    }

    private static func compile(
        _ selectors: [ResourceV1beta1.DeviceSelector],
        of owner: String
    ) throws(Rejection) -> [Selector] {
        var compiled: [Selector] = []
        for (place, selector) in selectors.enumerated() {
            let (expression, origin) = (selector.cel?.expression ?? "", "\(owner): selector #\(place)")
            do throws(DeviceSelectorProgram.Fault) {
                let program = try DeviceSelectorProgram(expression)
                compiled.append(Selector(expression: expression, program: program, origin: origin))
            } catch {
                throw Rejection("\(origin): CEL compile error: \(error.text)", isFinal: true)
            }
        }
        return compiled
    }

    /// Returns one allocation for each claim, in their order.
    /// - Parameters:
    ///   - allocated: the devices that other claims hold.
    ///   - steps: the number of devices that the search may still try, which it decrements.
    func allocate(
        from pools: [DeviceInventory.Pool],
        besides allocated: Multiset<DeviceInventory.DeviceID>,
        steps: inout Int
    ) throws(Rejection) -> [ResourceV1beta1.AllocationResult] {
        var demands: [DeviceSearch.Demand] = []
        var totals = [Int](repeating: 0, count: self.claims.count)
        for request in self.requests {
            let fitting = try self.devices(for: request, in: pools)
            // A request for all devices needs at least one.
            let count = request.spec.allocationMode == "All" ? max(1, fitting.count) : Int(clamping: request.spec.count)
            totals[request.claim] += min(max(0, count), Int(Int32.max))
            guard totals[request.claim] <= ResourceClaims.devicesMax else {
                let (claim, limit) = (ObjectKey(self.claims[request.claim].metadata), ResourceClaims.devicesMax)
                let excess = "number of requested devices \(totals[request.claim]) exceeds the claim limit of \(limit)"
                throw Rejection("claim \(claim): \(excess)", isFinal: true)
            }
            let free = fitting.filter { !allocated.contains($0.id) }
            demands.append(DeviceSearch.Demand(count: count, candidates: free, constraints: request.constraints))
        }
        let chosen = try DeviceSearch.solve(demands, attributes: self.attributes, steps: &steps)
        let choices = Array(zip(self.requests, chosen))
        return self.claims.enumerated().map { place, claim in
            Self.allocation(of: claim, choices.filter { $0.0.claim == place })
        }
    }

    private func devices(for request: Request, in pools: [DeviceInventory.Pool]) throws(Rejection) -> [Device] {
        var devices: [Device] = []
        for pool in pools {
            if request.spec.allocationMode == "All", !pool.isComplete {
                let asker = "claim \(ObjectKey(self.claims[request.claim].metadata)), request \(request.spec.name)"
                let text = "\(asker): asks for all devices, but resource pool \(pool.id) is currently being updated"
                throw Rejection(text, isFinal: true)
            }
            let count = devices.count
            for device in pool.devices where try Self.selects(request.selectors, device) { devices.append(device) }
            if let name = pool.duplicate, devices.count > count {
                throw Rejection("pool \(pool.id.name) is invalid: duplicate device name \(name)", isFinal: true)
            }
        }
        return devices
    }

    private static func selects(_ selectors: [Selector], _ device: Device) throws(Rejection) -> Bool {
        for selector in selectors {
            switch device.meets(selector.program, expression: selector.expression) {
            case .success(true): continue
            case .success(false): return false
            case .failure(let fault):
                throw Rejection("\(selector.origin): CEL runtime error: \(fault.text)", isFinal: true)
            }
        }
        return true
    }

    private static func allocation(
        of claim: ResourceV1beta1.ResourceClaim,
        _ choices: [(Request, [Device])]
    ) -> ResourceV1beta1.AllocationResult {
        typealias Configuration = ResourceV1beta1.DeviceAllocationConfiguration
        var allocation = ResourceV1beta1.AllocationResult()
        for (request, devices) in choices {
            allocation.devices.results += devices.map { device in
                ResourceV1beta1.DeviceRequestAllocationResult {
                    $0.request = request.spec.name
                    $0.driver = device.id.pool.driver
                    $0.pool = device.id.pool.name
                    $0.device = device.id.name
                }
            }
            allocation.devices.config += request.deviceClass.config.map { config in
                Configuration {
                    $0.source = "FromClass"
                    $0.requests = [request.spec.name]
                    $0.deviceConfiguration = config.deviceConfiguration
                }
            }
        }
        allocation.devices.config += claim.spec.devices.config.map { config in
            Configuration {
                $0.source = "FromClaim"
                $0.requests = config.requests
                $0.deviceConfiguration = config.deviceConfiguration
            }
        }
        allocation.nodeSelector = Self.nodes(reaching: choices.flatMap(\.1).map(\.slice))
        return allocation
    }

    /// The nodes that reach the devices of all these slices; nil for every node.
    private static func nodes(reaching slices: [ResourceV1beta1.ResourceSliceSpec]) -> CoreV1.NodeSelector? {
        var term = CoreV1.NodeSelectorTerm()
        if let node = slices.lazy.map(\.nodeName).first(where: { !$0.isEmpty }) {
            term.matchFields = [
                CoreV1.NodeSelectorRequirement { ($0.key, $0.operator, $0.values) = ("metadata.name", .in, [node]) }
            ]
        } else {
            for other in slices.flatMap({ $0.nodeSelector?.nodeSelectorTerms ?? [] }) {
                term.matchExpressions += other.matchExpressions.filter { !term.matchExpressions.contains($0) }
                term.matchFields += other.matchFields.filter { !term.matchFields.contains($0) }
            }
        }
        guard !term.matchFields.isEmpty || !term.matchExpressions.isEmpty else { return nil }
        return CoreV1.NodeSelector { $0.nodeSelectorTerms = [term] }
    }
}
