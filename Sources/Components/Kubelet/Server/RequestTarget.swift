/// A request's path and query, taken apart.
struct RequestTarget: Hashable, Sendable {
    /// The path's parts, unescaped.
    var segments: [String]
    /// The last value of each name.
    var query: [String: String] = [:]
    /// All names with their values, in order.
    private var items: [Item] = []

    private struct Item: Hashable, Sendable {
        var name: String
        var value: String
    }

    init(_ target: String) {
        let halves = target.split(separator: "?", maxSplits: 1, omittingEmptySubsequences: false)
        self.segments = (halves.first ?? "").split(separator: "/").map { PercentEncoding.decode($0) }
        guard halves.count == 2 else { return }
        for item in halves[1].split(separator: "&") {
            let pair = item.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            let value = pair.count == 2 ? PercentEncoding.decode(pair[1], plusIsSpace: true) : ""
            let name = PercentEncoding.decode(pair[0], plusIsSpace: true)
            self.query[name] = value
            self.items.append(Item(name: name, value: value))
        }
    }

    /// Every value of a name, in order.
    func all(_ name: String) -> [String] {
        self.items.filter { $0.name == name }.map(\.value)
    }
}
