internal import KubernetesAPI
internal import Wire

/// A backtracking search that gives each request devices of its own, under `matchAttribute` constraints.
struct DeviceSearch {
    typealias Device = DeviceInventory.Device

    /// A request, reduced to the free devices that it may have.
    struct Demand {
        var count: Int
        var candidates: [Device]
        /// The request's constraints, as indices into `attributes`.
        var constraints: [Int]
    }

    /// The limit of a pod's devices, which is the depth of the recursion.
    private static let devicesMax = 256

    private let demands: [Demand]
    private let attributes: [String]
    private var steps: Int
    private var chosen: [[Device]]
    private var taken: Set<ObjectIdentifier> = []
    /// For each constraint the value of its first device.
    private var values: [ResourceV1beta1.DeviceAttribute?]

    /// Returns the devices chosen for each demand.
    /// - Parameter steps: the number of devices that may still be tried, which the search decrements.
    static func solve(_ demands: [Demand], attributes: [String], steps: inout Int) throws(Rejection) -> [[Device]] {
        let impossible = Rejection("cannot allocate all claims", isFinal: true)
        let total = demands.reduce(0) { $0 + $1.count }
        guard total <= Self.devicesMax else {
            throw Rejection("cannot allocate more than \(Self.devicesMax) devices for one pod", isFinal: true)
        }
        // A plain shortage would otherwise be found by trying all combinations.
        guard demands.allSatisfy({ $0.count <= $0.candidates.count }),
            total <= Set(demands.lazy.flatMap(\.candidates).map(ObjectIdentifier.init)).count
        else { throw impossible }
        var search = DeviceSearch(
            demands: demands,
            attributes: attributes,
            steps: steps,
            chosen: demands.map { _ in [] },
            values: attributes.map { _ in nil }
        )
        defer { steps = search.steps }
        if search.extend(demand: 0, from: 0) { return search.chosen }
        guard search.steps <= 0 else { throw impossible }
        throw Rejection("cannot allocate all claims: gave up after too many combinations of devices", isFinal: true)
    }

    /// Chooses the next device. Earlier candidates are skipped, because the order within a request does not matter.
    private mutating func extend(demand start: Int, from first: Int) -> Bool {
        guard let place = (start..<self.demands.count).first(where: { self.chosen[$0].count < self.demands[$0].count })
        else { return true }
        let demand = self.demands[place]
        let last = demand.candidates.count - (demand.count - self.chosen[place].count)
        for index in stride(from: place == start ? first : 0, through: last, by: 1) {
            let (device, before) = (demand.candidates[index], self.values)
            guard self.steps > 0 else { return false }
            guard !self.taken.contains(ObjectIdentifier(device)) else { continue }
            self.steps -= 1
            if self.constrain(by: device, demand.constraints) {
                self.taken.insert(ObjectIdentifier(device))
                self.chosen[place].append(device)
                if self.extend(demand: place, from: index + 1) { return true }
                self.chosen[place].removeLast()
                self.taken.remove(ObjectIdentifier(device))
            }
            self.values = before
        }
        return false
    }

    /// False if the device lacks an attribute, or has another value than the devices before it.
    private mutating func constrain(by device: Device, _ constraints: [Int]) -> Bool {
        for constraint in constraints {
            guard let value = device.attribute(self.attributes[constraint]), self.values[constraint] ?? value == value
            else { return false }
            self.values[constraint] = value
        }
        return true
    }
}
