internal import APIRules
internal import ClientSession
internal import Documents
internal import KubernetesAPI

/// The order of `--sort-by`: numbers and quantities by their values, and other text by its bytes.
struct ObjectOrder {
    private let source: String
    private let path: JSONPath

    init(_ text: String) throws {
        self.path = try JSONPath(relaxed: text)
        self.source = text
    }

    /// Sorts elements by their objects. Those that lack the field come first.
    func sorted<Element>(_ elements: [Element], object: (Element) -> JSONValue) throws -> [Element] {
        let keys = elements.map { self.path.values(in: object($0))?.first }
        guard elements.isEmpty || !keys.compactMap(\.self).isEmpty else {
            throw CommandError("couldn't find any field with path \"{\(self.source)}\" in the list of objects")
        }
        let values = keys.map { $0 ?? .null }.map { $0 == .null ? "" : $0.plainText }.map {
            (amount: try? Quantity($0), text: $0)
        }
        return elements.indices.sorted { left, right in
            if let one = values[left].amount, let other = values[right].amount { return one < other }
            return values[left].text < values[right].text
        }.map { elements[$0] }
    }
}
