extension APIValue {
    /// Sets a field so that it counts as set even if it is false.
    ///
    /// A plain assignment of false, zero or an empty string unsets a property that is not optional, because Kubernetes
    /// stores no difference. A server-side apply has one: it owns and enforces only the fields that it sends.
    ///
    /// ```swift
    /// var web = AppsV1.Deployment(metadata: .init(name: "web"))
    /// web.setExplicitly(\.spec.paused, to: false)
    /// try await client.apply(web, fieldManager: "releaser", force: true)
    /// ```
    ///
    /// The field stays set in copies and in enclosing values, until it is assigned again. It shows in JSON and YAML,
    /// and makes the value unequal to one in which it is unset.
    public mutating func setExplicitly(_ field: WritableKeyPath<Self, Bool>, to value: Bool) {
        self.set(field, to: value, zero: false, nonzero: true)
    }

    /// Sets a field so that it counts as set even if it is zero, and a server-side apply therefore sends it.
    public mutating func setExplicitly<Number: BinaryInteger>(_ field: WritableKeyPath<Self, Number>, to value: Number)
    {
        self.set(field, to: value, zero: 0, nonzero: 1)
    }

    /// Sets a field so that it counts as set even if it is empty, and a server-side apply therefore sends it.
    public mutating func setExplicitly(_ field: WritableKeyPath<Self, String>, to value: String) {
        self.set(field, to: value, zero: "", nonzero: "x")
    }

    private mutating func set<Field: Equatable>(
        _ field: WritableKeyPath<Self, Field>,
        to value: Field,
        zero: Field,
        nonzero: Field
    ) {
        self[keyPath: field] = value
        guard value == zero else { return }
        // A key path does not tell its field numbers. The field is where a copy with another value differs.
        var probe = self
        probe[keyPath: field] = nonzero
        self.underlying = probe.underlying.zeroingDifferences(from: self.underlying)
    }
}

extension Message {
    fileprivate func zeroingDifferences(from base: Message) -> Message {
        var result = self
        for entry in self.setFields {
            result[Int(entry.number)] = entry.value.zeroingDifferences(from: base[Int(entry.number)])
        }
        return result
    }
}

extension Value {
    fileprivate func zeroingDifferences(from base: Value?) -> Value {
        guard self != base else { return self }
        switch (self, base) {
        case (.bool, _): return .bool(false)
        case (.int, _): return .int(0)
        case (.string, _): return .string("")
        case (.message(let message), .message(let other)): return .message(message.zeroingDifferences(from: other))
        case (.message(let message), _): return .message(message.zeroingDifferences(from: Message(message.schema)))
        case (.list(let values), .list(let others)):
            return .list(zip(values, others).map { $0.zeroingDifferences(from: $1) })
        case (.map(let values), .map(let others)):
            return .map(TextMap(values.map { ($0.key, $0.value.zeroingDifferences(from: others[$0.key])) }))
        default: return base ?? self
        }
    }
}
