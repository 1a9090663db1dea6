internal import Identity
internal import KubernetesAPI

/// The ClusterTrustBundle validation that needs X.509 parsing.
enum TrustBundleContent {
    private static let bytesMax = 1 << 20

    /// The validation errors of a bundle's `spec.trustBundle`; none for other kinds.
    static func errors(_ object: Message) -> [FieldError] {
        guard let text = object.as(CertificatesV1.ClusterTrustBundle.self)?.spec.trustBundle else { return [] }
        guard text.utf8.count <= Self.bytesMax else { return [.tooLong("spec.trustBundle", max: Self.bytesMax)] }
        var problems: [String] = []
        var places: [[UInt8]: [Int]] = [:]
        let blocks = PEMBlock.all(in: text)
        for (index, block) in blocks.enumerated() {
            if let problem = Self.problem(of: block) {
                problems.append("entry \(index) \(problem)")
            } else {
                places[block.bytes, default: []].append(index)
            }
        }
        if blocks.isEmpty { problems.append("at least one trust anchor must be provided") }
        for indices in places.values.filter({ $0.count > 1 }).sorted(by: { $0[0] < $1[0] }) {
            problems.append("duplicate trust anchor (indices [\(indices.map(String.init).joined(separator: " "))])")
        }
        return problems.map { .invalid("spec.trustBundle", "<value omitted>", $0) }
    }

    private static func problem(of block: PEMBlock) -> String? {
        guard block.label == "CERTIFICATE" else { return "has bad block type: \(block.label)" }
        guard !block.hasHeaders else { return "has PEM block headers" }
        guard let isAuthority = block.isAuthority else { return "does not parse as X.509" }
        return isAuthority ? nil : "does not have the CA bit set"
    }
}
