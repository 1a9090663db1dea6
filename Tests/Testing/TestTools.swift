import Foundation
import TestPaths
package import Testing

/// The real clients that `make test-deps` puts into `.build/tools`, since tests run without a network.
package enum TestTools {
    private static let root = Repository.path(".build/tools")

    /// A directory for the front of `PATH`, which holds `kubectl`.
    package static let programs = Self.root + "/bin"
    /// The kubectl of the Kubernetes version that Martlet implements.
    package static let kubectl = Self.programs + "/kubectl"
    /// The kubectl of Debian 12, the oldest that users are likely to have.
    package static let debianKubectl = Self.root + "/debian/usr/bin/kubectl"
    /// The etcd of Debian 12, version 3.4, with whose answers those of the store are compared.
    package static let etcd = Self.root + "/debian/usr/bin/etcd"
    /// The client of that etcd.
    package static let etcdctl = Self.root + "/debian/usr/bin/etcdctl"
    /// An interpreter with the packages of `Tests/Harness/requirements.txt`.
    package static let python = Self.root + "/python/bin/python"
}

extension Trait where Self == ConditionTrait {
    /// Skips a test, and says why, unless all of these files exist.
    package static func needs(_ paths: String...) -> Self {
        let missing = paths.filter { !FileManager.default.fileExists(atPath: $0) }
        return .enabled(if: missing.isEmpty, "needs \(missing.joined(separator: ", ")): run make test-deps")
    }
}
