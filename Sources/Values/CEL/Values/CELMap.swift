/// A CEL map. Its keys keep their insertion order, so that evaluation is deterministic.
package struct CELMap: Sendable {
    package private(set) var keys: [CELKey] = []
    private var values: [CELKey: CELValue] = [:]
    /// The value that selecting or indexing finds under any key that the map lacks; nil where that is an error.
    package var fallback: CELValue?

    package init() {}

    /// Creates a map with string keys, like a JSON object. A repeated key replaces the earlier entry.
    package init(_ entries: [(String, CELValue)]) {
        self.keys.reserveCapacity(entries.count)
        self.values.reserveCapacity(entries.count)
        for (key, value) in entries { self[key: .string(key)] = value }
    }

    package subscript(key key: CELKey) -> CELValue? {
        get { self.values[key] }
        set {
            let had = self.values.updateOrRemove(newValue, for: key)
            if newValue != nil, !had { self.keys.append(key) }
            if newValue == nil, had { self.keys.removeAll { $0 == key } }
        }
    }

    package var count: Int { self.keys.count }
}

extension Dictionary {
    /// Sets the value, or removes the key if the value is nil. Returns true if the key was present.
    fileprivate mutating func updateOrRemove(_ value: Value?, for key: Key) -> Bool {
        guard let value else { return self.removeValue(forKey: key) != nil }
        return self.updateValue(value, forKey: key) != nil
    }
}
