internal import KubernetesAPI
internal import Store

/// Applies a list's selectors to stored objects, whose labels and fields it keeps in the `ListCache`.
struct ListFilter: Sendable {
    private let call: ResourceCall
    private let labelSelector: LabelSelector
    /// Nil if labels do not matter.
    private let labels: ListCache.Section<[String: String]>?
    private let fields: [(condition: FieldCondition, texts: ListCache.Section<String>)]

    init(_ selector: ObjectSelector, of call: ResourceCall, cache: ListCache) {
        self.call = call
        self.labelSelector = selector.labels
        self.labels = selector.labels.isEverything ? nil : cache.section(.labels, of: call.definition)
        self.fields = FieldCondition.all(of: selector.fields, in: call).map {
            ($0, cache.section(.field($0.field.name), of: call.definition))
        }
    }

    /// True if the cache knows that an object does not match, so that it need not be loaded.
    func excludes(key: Span<UInt8>, revision: Int64) -> Bool {
        if let labels = self.labels?.known(key: key, revision: revision), !self.labelSelector.matches(labels) {
            return true
        }
        for (condition, texts) in self.fields {
            if let text = texts.known(key: key, revision: revision), !condition.matches(text) { return true }
        }
        return false
    }

    /// True if the object matches. It is decoded only if its stored bytes do not settle that.
    func selects(_ stored: StoredValue) throws -> Bool {
        let call = self.call
        let labels = try self.labels?.value(for: stored, size: Self.size(ofLabels:)) {
            try call.codec.labels(of: stored)
        }
        if let labels, !self.labelSelector.matches(labels) { return false }
        return try self.fields.allSatisfy { condition, texts in
            let text = try texts.value(for: stored, size: Self.size(ofText:)) {
                try condition.field.text(in: stored.value, of: call.definition) { try call.codec.decode(stored) }
            }
            return condition.matches(text)
        }
    }

    /// A string of up to 15 bytes needs no allocation.
    private static func size(ofText text: String) -> Int { text.utf8.count > 15 ? text.utf8.count + 48 : 0 }

    private static func size(ofLabels labels: [String: String]) -> Int {
        guard !labels.isEmpty else { return 0 }
        return labels.reduce(96 + 44 * labels.capacity) { $0 + Self.size(ofText: $1.key) + Self.size(ofText: $1.value) }
    }
}
