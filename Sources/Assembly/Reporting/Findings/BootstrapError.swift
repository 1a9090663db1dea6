internal import KubernetesAPI
internal import Linux
internal import Transport

/// An error setting up, running or removing a cluster.
package struct BootstrapError: Error, Sendable, CustomStringConvertible {
    /// The kind of failure.
    package enum Code: String, Sendable, CaseIterable {
        case badOption
        case notPermitted
        case file
        case diskFull
        case notReady
        case process
    }

    /// The kind of failure.
    package var code: Code
    /// The operation and the object, in lower case.
    package var message: String
    /// The problem and its remedy as typed values; nil if `message` is all there is.
    package private(set) var finding: Finding?

    /// Makes an error of the given kind.
    package init(_ code: Code, _ message: String) {
        self.code = code
        self.message = message
    }

    /// Makes an error whose remedy `martlet status` can show, too.
    package init(_ code: Code, _ finding: Finding) {
        self.init(code, finding.message)
        self.finding = finding
    }

    package var description: String {
        self.message
    }

    /// True if an error of this or of a lower layer is due to a full disk.
    package static func isForLackOfSpace(_ error: any Error) -> Bool {
        (error as? SyscallError)?.isForLackOfSpace == true || (error as? BootstrapError)?.code == .diskFull
    }

    /// Returns an error of a lower layer with a next step added. Errors that have their own are returned as they are.
    package static func advising(on error: any Error) -> any Error {
        if error is BootstrapError || error is ExitStatus || error is CancellationError {
            return error
        }
        let step =
            switch error as? SyscallError {
            case let failure? where failure.isForLackOfSpace: "Free some space on that disk"
            case let failure? where failure.isNotFound: "Check that path"
            case nil where error is StatusError || error is TransportError:
                "See whether \(command: .status) on the control plane finds it healthy"
            default: "Fix that, with the help of \(command: .check)"
            }
        return BootstrapError(.process, "\(error)\n\(step), and run this command again.")
    }

    /// Runs a command that sets a node up, and sees to it that each of its errors names a next step.
    package static func advising(_ command: () async throws -> Void) async throws {
        do { try await command() } catch { throw Self.advising(on: error) }
    }
}
