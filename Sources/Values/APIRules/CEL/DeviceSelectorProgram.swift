internal import CEL
package import KubernetesAPI
internal import Wire

/// A compiled CEL selector of devices.
package struct DeviceSelectorProgram: Sendable {
    /// An error of compilation or evaluation, in Kubernetes' wording.
    package struct SelectorError: Error, Equatable {
        package var text: String
    }

    private static let environment = CELEnvironment(
        variables: [
            "device": .object(
                CELObjectType(
                    "kubernetes.DRADevice",
                    [
                        "driver": .string, "attributes": .map(.string, .map(.string, .dyn)),
                        "capacity": .map(.string, .map(.string, .opaque("kubernetes.Quantity"))),
                        "allowMultipleAllocations": .bool,
                    ]
                )
            )
        ],
        libraries: [CELQuantity.library, CELFormat.library, CELSemver.library, .bindings]
    )

    /// The sizes that the validation of ResourceSlices allows.
    private static let bounds: CELBounds = {
        let domain = CELBounds(sizeMax: 63)
        let name = CELBounds(sizeMax: 32)
        let value = CELBounds(sizeMax: 64)
        let attributes = CELBounds(sizeMax: 32, element: value, key: name, otherFields: value)
        let capacity = CELBounds(sizeMax: 32, element: CELBounds(sizeMax: 0), key: name)
        let fields = [
            "driver": domain, "attributes": CELBounds(sizeMax: 32, element: attributes, key: domain),
            "capacity": CELBounds(sizeMax: 32, element: capacity, key: domain),
        ]
        return CELBounds(sizeMax: 0, fields: fields)
    }()

    private let program: CELProgram

    /// True if an evaluation could exceed the cost limit.
    var isTooComplex: Bool {
        self.program.estimatedCost(in: Self.environment, bounds: Self.bounds) > CELProgram.callCostLimit
    }

    package init(_ expression: String) throws(SelectorError) {
        do throws(CELCompileError) {
            self.program = try CELProgram(expression, environment: Self.environment)
        } catch {
            throw SelectorError(text: "compilation failed: \(error)")
        }
        guard self.program.type == .bool || self.program.type == .dyn else {
            throw SelectorError(text: "must evaluate to bool or the unknown type, not \(self.program.type)")
        }
    }

    /// Evaluates the selector for a device, within the cost limit of one call.
    /// - Parameter cost: receives the CEL cost of the evaluation, even if it fails.
    package func matches(_ device: ResourceV1.Device, driver: String, cost: inout UInt64) throws(SelectorError) -> Bool
    {
        let capacity = device.capacity.mapValues { CELValue.object(CELQuantity(quantity: $0.value.amount)) }
        let input = CELMap([
            ("driver", .string(driver)),
            ("allowMultipleAllocations", .bool(device.allowMultipleAllocations ?? false)),
            ("attributes", Self.byDomain(device.attributes.compactMapValues(Self.value), driver: driver)),
            ("capacity", Self.byDomain(capacity, driver: driver)),
        ])
        let outcome = self.program.evaluate(["device": .map(input)])
        cost = outcome.cost
        switch outcome.result {
        case .success(.bool(let isMatch)): return isMatch
        case .success(let other):
            throw SelectorError(text: "CEL result of type \(other.typeName) could not be converted to bool")
        case .failure(let error): throw SelectorError(text: "\(error)")
        }
    }

    private static func value(_ attribute: ResourceV1.DeviceAttribute) -> CELValue? {
        if let number = attribute.int { return .int(number) }
        if let truth = attribute.bool { return .bool(truth) }
        if let text = attribute.string { return .string(text) }
        return attribute.version.flatMap(CELSemver.init).map { .object($0) }
    }

    /// Groups values by domain. An unknown domain gives an empty map, so one selector works for devices of all drivers.
    private static func byDomain(_ values: [String: CELValue], driver: String) -> CELValue {
        var domains: [String: [(String, CELValue)]] = [:]
        for (name, value) in values.sorted(by: { $0.key < $1.key }) {
            let parts = name.split(separator: "/", maxSplits: 1).map(String.init)
            domains[parts.count == 2 ? parts[0] : driver, default: []].append((parts.last ?? "", value))
        }
        var map = CELMap(domains.sorted { $0.key < $1.key }.map { ($0.key, .map(CELMap($0.value))) })
        map.fallback = .map(CELMap())
        return .map(map)
    }
}
