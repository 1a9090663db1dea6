internal import Core
package import KubernetesAPI
package import Testing
package import Wire

/// An object in which a list or a map can have any length. It shows whether the work on the object grows faster than
/// that length, counted in `FieldSteps`.
package struct Growth: Sendable {
    /// The fields that tell the elements of a list apart.
    private static let keys: Set = [
        "name", "key", "path", "mountPath", "devicePath", "ip", "cidr", "host", "hostname", "uid", "topologyKey",
        "conditionType", "port", "containerPort", "hostPort", "type", "address", "driver", "request", "device",
    ]
    private static let attemptsMax = 5

    private let sample: Message
    /// The fields that lead to the list, each by way of its first element; nil for all lists that the sample has.
    private let path: [FieldSchema]?

    /// The kind and the list, as in `Pod.spec.containers.env`.
    package var name: String {
        ([self.sample.schema.shortName] + (self.path?.map(\.name) ?? ["*"])).joined(separator: ".")
    }

    /// Returns a growth for each list and map of some objects, and for each object one of all its lists together.
    ///
    /// A field that occurs in several places is grown in one, where a sample has it if any does. A quick run of the
    /// tests leaves out those that none has.
    package static func all(of samples: [Message]) -> [Growth] {
        var known: Set<String> = []
        var whole: Set<Int> = []
        var all: [Growth] = []
        for includesUnset in LongTests.cases([false, true], few: 1) {
            for (place, sample) in samples.enumerated() {
                let found = Self.lists(in: sample, at: [], includesUnset: includesUnset)
                let new = found.filter { known.insert($0.name).inserted }.map { Growth(sample: sample, path: $0.path) }
                // Each sample grows as a whole once: in the first round if it has new lists, and else in the second.
                let isWhole = includesUnset ? !whole.contains(place) : !new.isEmpty
                if isWhole { whole.insert(place) }
                all += new + (isWhole ? [Growth(sample: sample, path: nil)] : [])
            }
        }
        return all
    }

    private static func lists(in message: Message, at path: [FieldSchema], includesUnset: Bool)
        -> [(name: String, path: [FieldSchema])]
    {
        let fields = message.schema.fields.filter { includesUnset || message.has($0.number) }
        return fields.flatMap { field -> [(name: String, path: [FieldSchema])] in
            let own = field.label == .singular ? [] : [("\(message.schema.name).\(field.name)", path + [field])]
            guard field.label != .map, !path.contains(where: { $0.message == field.message }),
                case .message(let inner) = Self.first(of: field, in: message)
            else { return own }
            return own + Self.lists(in: inner, at: path + [field], includesUnset: includesUnset)
        }
    }

    /// True if the API accepts the object at its full length, so that others have to cope with it.
    package var staysValid: Bool { ExtremeObjects.errors(of: self.object(200)).isEmpty }

    /// Returns the object with so many further elements.
    private func object(_ count: Int) -> Message {
        self.path.map { Self.grow(self.sample, at: $0[...], by: count) } ?? Self.growAll(self.sample, by: count)
    }

    /// Records an issue unless the steps of `work` grow about linearly.
    package func expectLinearCost(_ work: (Message) async throws -> Void) async throws {
        // The first run fills caches.
        try await work(self.object(1))
        // A server's background work adds to the count now and then, so the least of several attempts counts.
        var steps = [Int.max, .max, .max]
        for _ in 0..<Self.attemptsMax {
            for (place, count) in [50, 100, 200].enumerated() {
                let object = self.object(count)
                let before = try #require(FieldSteps.count)
                try await work(object)
                steps[place] = min(steps[place], try #require(FieldSteps.count) - before)
            }
            if Self.isLinear(steps) { return }
        }
        Issue.record("\(self.name): 50, 100 and 200 elements take \(steps) steps")
    }

    private static func isLinear(_ steps: [Int]) -> Bool {
        // A list that is refused for its length at 100 elements costs less than at 50.
        let expected = steps[1] < steps[0] ? steps[1] : 2 * (steps[1] - steps[0])
        // The excess is 0 for any linear cost, about 1,000 for a sort, and 7,500 for a step for each pair of elements.
        return steps[2] - steps[1] - expected <= 5_000
    }

    // MARK: Growing

    private static func grow(_ message: Message, at path: ArraySlice<FieldSchema>, by count: Int) -> Message {
        guard let field = path.first else { return message }
        var grown = message
        if path.count == 1 {
            grown[field.number] = Optional(Self.lengthen(field, of: message, by: count))
        } else if case .message(let inner) = Self.first(of: field, in: message) {
            Self.setFirst(Self.grow(inner, at: path.dropFirst(), by: count), of: field, in: &grown)
        }
        return grown
    }

    /// The lists inside of a list grow only in its first element, so that the whole stays linear in size.
    private static func growAll(_ message: Message, by count: Int) -> Message {
        var grown = message
        for field in message.schema.fields where message.has(field.number) {
            if field.label != .singular { grown[field.number] = Optional(Self.lengthen(field, of: message, by: count)) }
            guard field.label != .map, case .message(let inner) = Self.first(of: field, in: message) else { continue }
            Self.setFirst(Self.growAll(inner, by: count), of: field, in: &grown)
        }
        return grown
    }

    private static func lengthen(_ field: FieldSchema, of message: Message, by count: Int) -> Value {
        let model = Self.first(of: field, in: message)
        switch message[field.number] ?? (field.label == .map ? Value.map(TextMap()) : .list([])) {
        case .map(var entries):
            let key = entries.keys.min() ?? "key"
            for number in 0..<count { entries[Self.vary(key, number)] = model }
            return .map(entries)
        case .list(let elements): return .list(elements + (0..<count).map { Self.vary(model, $0) })
        case let other: return other
        }
    }

    /// The value of a field, or the first of its elements. One is made up if it has none.
    private static func first(of field: FieldSchema, in message: Message) -> Value {
        let found: Value? =
            switch message[field.number] as Value? {
            case .list(let elements): elements.first
            case .map(let entries): entries.keys.min().flatMap { entries[$0] }
            case let value: value
            }
        return found ?? Self.makeUp(field)
    }

    private static func setFirst(_ inner: Message, of field: FieldSchema, in message: inout Message) {
        let rest: [Value] = if case .list(let elements)? = message[field.number] { elements } else { [] }
        let value = field.label == .singular ? Value.message(inner) : .list([.message(inner)] + rest.dropFirst())
        message[field.number] = Optional(value)
    }

    private static func makeUp(_ field: FieldSchema) -> Value {
        switch field.kind {
        case .message(let schema) where schema == Resource.Quantity.schema:
            return .message(Resource.Quantity { $0.string = "1" }.underlying)
        case .message(let schema):
            var message = Message(schema)
            for key in schema.fields where Self.isKey(key) && key.message == nil && !key.isPointer {
                message[key.number] = Optional(Self.makeUp(key))
            }
            return .message(message)
        case .string: return .string(field.enumValues.first ?? "a")
        case .bytes: return .bytes([1])
        default: return .int(1)
        }
    }

    private static func isKey(_ field: FieldSchema) -> Bool {
        field.label == .singular && (field.isInline || Self.keys.contains(field.name) && field.enumValues.isEmpty)
    }

    /// Returns a value that differs for each number, and is mostly still valid.
    private static func vary(_ value: Value, _ number: Int) -> Value {
        switch value {
        case .string(let text): return .string(Self.vary(text, number))
        case .int: return .int(Int64(10_000 + number))
        case .message(var message):
            for field in message.schema.fields where Self.isKey(field) {
                message.update(field.number) { $0 = $0.map { Self.vary($0, number) } }
            }
            return .message(message)
        default: return value
        }
    }

    private static func vary(_ text: String, _ number: Int) -> String {
        let address = "10.1.\(number / 250).\(number % 250 + 1)"
        if IPAddress(text) != nil { return address }
        return CIDR(text) != nil ? "\(address)/32" : "\(text)x\(number)"
    }
}

extension Trait where Self == ConditionTrait {
    /// Marks a test that counts something for its whole process, so that no other test may run beside it.
    package static var aloneInProcess: Self {
        .enabled(if: CommandLine.arguments.contains("--no-parallel"), "needs --no-parallel: run make test")
    }
}

extension CoreV1.Service {
    /// The Service with all its ports in the status of its first ingress point, as the load balancer writes it.
    package var servingAllPorts: CoreV1.Service {
        var service = self
        service.status.loadBalancer.ingress[0].ports = self.spec.ports.map { port in
            CoreV1.PortStatus {
                $0.port = port.port
                $0.protocol = port.protocol
            }
        }
        return service
    }
}
