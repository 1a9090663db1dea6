internal import APIRules
internal import Core
internal import Documents
internal import Foundation
internal import KubernetesAPI
package import Wire

/// A seeded source of related API objects that are valid and have extreme values in many fields at once.
///
/// A trap ends the whole test process, so each seed is printed before it is used. `OBJECT_SEED=n` repeats one seed, and
/// `OBJECT_SEEDS=count` runs so many from there on.
package struct ExtremeObjects {
    /// A few seeds for every run of the tests, and many for the long tests.
    package static let seeds = LongTests.seeds(fromEnvironment: "OBJECT") ?? LongTests.cases(UInt64(1)...200, few: 3)

    /// The way from a message to a value in it.
    private enum Step {
        case field(Int), index(Int), key(String)
    }

    /// A value that may be replaced, and what may replace it.
    private struct Slot {
        var path: [Step]
        var choices: [Value]
        var isSet: Bool
    }

    private var random: SeededGenerator

    package init(seed: UInt64) {
        FileHandle.standardError.write(Data("extreme objects: repeat with OBJECT_SEED=\(seed)\n".utf8))
        self.random = SeededGenerator(seed: seed)
    }

    /// The objects of YAML manifests, with defaults, in the namespace `default` if their kind has namespaces.
    /// - Throws: if a manifest has an unknown kind or field, or is invalid.
    package static func objects(in manifests: String) throws -> [Message] {
        try YAMLReader.documents(Array(manifests.utf8)).map { json in
            let kind = GroupVersionKind(apiVersion: json["apiVersion"]?.string ?? "", kind: json["kind"]?.string ?? "")
            guard let definition = ResourceRegistry.known(kind) else { throw Transcript.Failure("unknown: \(kind)") }
            var decoder = MessageJSONDecoder()
            var object = try decoder.decode(json, as: definition.schema)
            if definition.isNamespaced { ObjectMetadata.update(&object) { $0.namespace = "default" } }
            Defaults.apply(to: &object)
            let problems = decoder.unknownFields + Self.errors(of: object).map(\.description)
            guard problems.isEmpty else { throw Transcript.Failure("\(kind): \(problems)") }
            return object
        }
    }

    /// True as often as `probability` says.
    package mutating func chance(_ probability: Double) -> Bool { self.random.chance(probability) }

    /// The object with about half of its numbers, quantities, times and switches changed, as far as it stays valid.
    package mutating func distorted(_ original: Message) -> Message {
        var object = original
        // What a controller made may lack what admission would have added, such as a name.
        let known = Set(Self.errors(of: object))
        for slot in Self.slots(in: object, at: []) where self.chance(slot.isSet ? 0.5 : 0.05) {
            var changed = Value.message(object)
            Self.set(slot.choices[self.random.below(slot.choices.count)], at: slot.path[...], in: &changed)
            if case .message(let candidate) = changed, known.isSuperset(of: Self.errors(of: candidate)) {
                object = candidate
            }
        }
        return object
    }

    /// The errors of the object as a new one, and as the result of a write to its status.
    static func errors(of object: Message) -> [FieldError] {
        let schema = object.schema
        let kind = GroupVersionKind(group: schema.group ?? "", version: schema.version ?? "", kind: schema.shortName)
        guard let definition = ResourceRegistry.known(kind) else { return [] }
        return Validation.create(object, definition)
            + Validation.update(object, from: object, definition, subresource: "status")
            .filter { $0.field != "metadata.resourceVersion" }
    }

    // MARK: Slots

    private static func slots(in message: Message, at path: [Step]) -> [Slot] {
        // The API server owns the numbers and times of the metadata.
        let isMetadata = message.schema == MetaV1.ObjectMeta.schema
        return message.schema.fields.filter { !isMetadata || $0.json == "annotations" }.flatMap { field -> [Slot] in
            let path = path + [.field(field.number)]
            switch message[field.number] {
            case .list(let elements)?:
                return elements.indices.flatMap { Self.slots(for: elements[$0], of: field, at: path + [.index($0)]) }
            case .map(let entries)?:
                return entries.keys.sorted().flatMap { Self.slots(for: entries[$0], of: field, at: path + [.key($0)]) }
            case let value:
                return field.label == .singular ? Self.slots(for: value, of: field, at: path) : []
            }
        }
    }

    private static func slots(for value: Value?, of field: FieldSchema, at path: [Step]) -> [Slot] {
        let choices = Self.choices(for: field)
        guard choices.isEmpty else { return [Slot(path: path, choices: choices, isSet: value != nil)] }
        guard case .message(let message)? = value else { return [] }
        return Self.slots(in: message, at: path)
    }

    private static func set(_ new: Value, at path: ArraySlice<Step>, in value: inout Value) {
        func changed(_ old: Value?) -> Value {
            var inner = old ?? new
            Self.set(new, at: path.dropFirst(), in: &inner)
            return inner
        }
        switch (path.first, value) {
        case (.field(let number)?, .message(var message)):
            let old: Value? = message[number]
            message[number] = Optional(changed(old))
            value = .message(message)
        case (.index(let index)?, .list(var elements)):
            elements[index] = changed(elements[index])
            value = .list(elements)
        case (.key(let key)?, .map(var entries)):
            entries[key] = changed(entries[key])
            value = .map(entries)
        default: value = new
        }
    }

    // MARK: Values

    private static let smallIntegers: [Int32] = [0, 1, 1, 2, 200, .max, .max, .max - 1, -1, .min]
    private static let integers: [Int64] = Self.smallIntegers.map { Int64($0) } + [.max, .max, .min, 9_223_372_037]
    private static let quantities = [
        "0", "1n", "1m", "1", "8Ei", "9223372036854775807", "9223372036854775807m", "1e1000", "-1", "-9E",
    ]
    private static let percentages = [
        "0%", "1%", "100%", "2147483647%", "9000000000000000000%", "9223372036854775807%",
    ]
    /// The ends of RFC 3339 and of `Instant`, the epoch, and the present of the simulations.
    private static let seconds: [Int64] = [
        -62_135_596_799, -9_223_372_037, -1, 1, 1_700_000_000, 9_223_372_036, 253_402_300_799,
    ]
    private static let indexes = ["0-2147483646", "2147483646,0", "9223372036854775807", "0-9223372036854775807", "-"]
    /// The texts that hold numbers, by their fields' JSON names.
    private static let texts: [String: [String]] = [
        "annotations": Self.integers.map { "\($0)" },
        "completedIndexes": Self.indexes, "failedIndexes": Self.indexes, "succeededIndexes": Self.indexes,
        "schedule": [
            "* * * * *", "* * 29 2 *", "0 0 31 2 *", "1/9223372036854775807 * * * *", "@every 1ns", "@every 2500000h",
        ],
        "timeZone": ["Pacific/Kiritimati", "America/Los_Angeles"],
        "resize": ["Infeasible", "InProgress"],
    ]

    /// Nothing for a field that is left alone, or that holds other fields.
    private static func choices(for field: FieldSchema) -> [Value] {
        switch field.kind {
        case .bool: [.bool(true), .bool(false)]
        case .int32: Self.smallIntegers.map { .int(Int64($0)) }
        case .int64: Self.integers.map { .int($0) }
        case .string: (Self.texts[field.json ?? ""] ?? field.enumValues).map { .string($0) }
        case .message(let schema) where schema == Resource.Quantity.schema:
            Self.quantities.map { text in .message(Resource.Quantity { $0.string = text }.underlying) }
        case .message(let schema) where schema == IntStr.IntOrString.schema:
            (Self.percentages.map { IntStr.IntOrString($0) } + [0, 1, Int32.max].map { IntStr.IntOrString($0) })
                .map { .message($0.underlying) }
        case .message(let schema) where schema == MetaV1.Time.schema:
            Self.seconds.map { seconds in .message(MetaV1.Time { $0.seconds = seconds }.underlying) }
        default: []
        }
    }
}
