internal import Glibc
package import Reporting

/// The host prerequisites for running a cluster.
package enum HostRequirements {
    /// Throws an error that says what to do if this process lacks a prerequisite.
    /// - Parameter otherwise: the advice for somebody who does not want to be root.
    package static func check(otherwise: String = "\(command: .up(.detach)) starts a cluster of your own")
        throws(BootstrapError)
    {
        guard getuid() == 0 else {
            throw BootstrapError(.notPermitted, "this needs root: try sudo. Without root, \(otherwise)")
        }
    }
}
