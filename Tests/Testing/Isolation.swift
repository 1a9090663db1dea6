import Foundation
package import Testing

extension Trait where Self == ConditionTrait {
    /// Marks a test that makes mounts, links, firewall rules or cgroups. It runs only as root in the namespaces that
    /// Tests/run.py makes, so that a plain `swift test` leaves the machine alone even under sudo.
    package static var isolatedRoot: Self {
        let isIsolated = ProcessInfo.processInfo.environment["MARTLET_TESTS_ARE_ISOLATED"] != nil
        return .enabled(if: isIsolated, "needs root and namespaces of its own: run make test")
    }
}
