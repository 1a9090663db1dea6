/// A set of NUMA nodes, of which there are at most 64.
struct NUMAMask: Hashable, Sendable {
    private(set) var bits: UInt64

    init(bits: UInt64 = 0) { self.bits = bits }

    init(_ nodes: some Sequence<Int>) {
        self.bits = nodes.reduce(0) { (0..<64).contains($1) ? $0 | 1 << $1 : $0 }
    }

    var count: Int { self.bits.nonzeroBitCount }
    var isEmpty: Bool { self.bits == 0 }
    func contains(_ node: Int) -> Bool { (0..<64).contains(node) && self.bits & 1 << node != 0 }
    func intersects(_ other: NUMAMask) -> Bool { self.bits & other.bits != 0 }
    func intersection(_ other: NUMAMask) -> NUMAMask { NUMAMask(bits: self.bits & other.bits) }

    /// True if this mask has fewer nodes than `other`, or as many but with lower numbers.
    func isNarrower(than other: NUMAMask) -> Bool {
        self.count == other.count ? self.bits < other.bits : self.count < other.count
    }

    /// Returns all non-empty subsets of the nodes, narrowest first.
    static func choices(of nodes: [Int]) -> [NUMAMask] {
        guard nodes.count <= Self.nodesMax else { return [NUMAMask(nodes)] }
        return (1..<(1 << nodes.count)).map { choice in
            NUMAMask(nodes.indices.filter { choice & 1 << $0 != 0 }.map { nodes[$0] })
        }.sorted { $0.isNarrower(than: $1) }
    }

    /// Kubernetes' own limit on NUMA nodes, above which there are too many subsets to enumerate.
    static let nodesMax = 8
}
