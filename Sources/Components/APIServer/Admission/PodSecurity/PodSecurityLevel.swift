/// A Pod Security level, from `privileged` to `restricted`, as defined by a Kubernetes version.
struct PodSecurityLevel: Hashable, Sendable, CustomStringConvertible {
    enum Name: String, Comparable, Sendable, CaseIterable {
        case privileged
        case baseline
        case restricted

        static func < (left: Name, right: Name) -> Bool { left.rank < right.rank }

        private var rank: Int {
            switch self {
            case .privileged: 0
            case .baseline: 1
            case .restricted: 2
            }
        }
    }

    var name: Name
    /// The minor version of Kubernetes 1; nil: the newest.
    var minor: Int?

    static let privileged = PodSecurityLevel(name: .privileged)

    var description: String { "\(self.name.rawValue):\(self.minor.map { "v1.\($0)" } ?? "latest")" }

    /// True if the rules of this Kubernetes minor version apply.
    func isAtLeast(_ minor: Int) -> Bool { (self.minor ?? .max) >= minor }
}
