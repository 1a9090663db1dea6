/// A dictionary whose keys are strings that are compared by their UTF-8 bytes.
///
/// `[String: Value]` takes canonically equivalent keys for one. Use this type wherever a key can be any text that a
/// client chose: JSON keys, user names, paths. As in a `Dictionary`, the order of the entries is not defined.
@usableFromInline package struct TextMap<Value> {
    @usableFromInline var storage: [TextKey: Value] = [:]

    @inlinable package init() {}

    /// Creates a map from pairs. If a key occurs more than once, the last value wins.
    @inlinable package init(_ pairs: some Sequence<(String, Value)>) {
        for (key, value) in pairs { self[key] = value }
    }

    @inlinable package init<Other>(_ dictionary: [String: Other], _ transform: (Other) -> Value) {
        self.storage.reserveCapacity(dictionary.count)
        for (key, value) in dictionary { self[key] = transform(value) }
    }

    @inlinable package var keys: [String] { self.storage.keys.map { $0.text } }
    @inlinable package var values: some Collection<Value> { self.storage.values }

    /// The value of a key. Setting nil removes the key.
    @inlinable package subscript(key: String) -> Value? {
        get { self.storage[TextKey(key)] }
        _modify { yield &self.storage[TextKey(key)] }
    }

    @inlinable package subscript(key: String, default fallback: @autoclosure () -> Value) -> Value {
        get { self.storage[TextKey(key), default: fallback()] }
        _modify { yield &self.storage[TextKey(key), default: fallback()] }
    }

    @inlinable package func mapValues<Other>(_ transform: (Value) throws -> Other) rethrows -> TextMap<Other> {
        var result = TextMap<Other>()
        result.storage = try self.storage.mapValues(transform)
        return result
    }

    /// Returns the entries as a `Dictionary`, without those for which `transform` returns nil.
    ///
    /// Among canonically equivalent keys it keeps the greatest. That key is never ASCII, so a valid key cannot hide an
    /// equivalent invalid one from a validation of the result.
    @inlinable package func dictionary<Other>(_ transform: (Value) -> Other?) -> [String: Other] {
        var result = [String: Other](minimumCapacity: self.count)
        var hasTwins = false
        for (key, value) in self {
            guard let value = transform(value) else { continue }
            if result.updateValue(value, forKey: key) != nil { hasTwins = true }
        }
        guard hasTwins else { return result }
        let descending = self.sorted { $0.key > $1.key }.compactMap { key, value in transform(value).map { (key, $0) } }
        return Dictionary(descending) { greatest, _ in greatest }
    }
}

extension TextMap: Collection {
    @usableFromInline package typealias Index = Dictionary<TextKey, Value>.Index

    @inlinable package var startIndex: Index { self.storage.startIndex }
    @inlinable package var endIndex: Index { self.storage.endIndex }
    @inlinable package var count: Int { self.storage.count }
    @inlinable package func index(after index: Index) -> Index { self.storage.index(after: index) }

    @inlinable package subscript(index: Index) -> (key: String, value: Value) {
        let (key, value) = self.storage[index]
        return (key.text, value)
    }
}

extension TextMap: ExpressibleByDictionaryLiteral {
    @inlinable package init(dictionaryLiteral elements: (String, Value)...) { self.init(elements) }
}

extension TextMap: Sendable where Value: Sendable {}
extension TextMap: Equatable where Value: Equatable {}
extension TextMap: Hashable where Value: Hashable {}
