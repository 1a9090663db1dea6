package import APIServer
internal import ArgumentParser
internal import Core

/// The kube-apiserver flags for request concurrency, timeouts and audit logging.
package struct RequestFlags: ParsableArguments {
    @Option(help: "Request timeout, as 1m0s; watches and streams are exempt.") var requestTimeout = "1m0s"
    @Option(help: "Limit on in-flight reads; added to the next flag, the seats that priority levels share.")
    var maxRequestsInflight = 400
    @Option(help: "Limit on in-flight writes.") var maxMutatingRequestsInflight = 200
    @Option(help: "Time to keep serving, with /readyz failing, after being told to stop, as 10s.")
    var shutdownDelayDuration = "0s"
    @OptionGroup var audit: AuditFlags

    /// Creates the flags for the argument parser to fill in.
    package init() {}

    /// Sets the limits, the timeouts and the audit log. Throws `BootstrapError` for a value that is not allowed.
    package func apply(to configuration: inout APIServer.Configuration) throws {
        configuration.requestTimeout = try Self.duration(self.requestTimeout, flag: "--request-timeout")
        configuration.shutdownDelay = try Self.duration(self.shutdownDelayDuration, flag: "--shutdown-delay-duration")
        guard configuration.requestTimeout > .zero else {
            throw BootstrapError(.badOption, "--request-timeout must be greater than zero")
        }
        guard max(self.maxRequestsInflight, self.maxMutatingRequestsInflight) <= Int32.max else {
            throw BootstrapError(.badOption, "--max-requests-inflight or --max-mutating-requests-inflight is too large")
        }
        guard self.maxRequestsInflight >= 0, self.maxMutatingRequestsInflight >= 0,
            self.maxRequestsInflight + self.maxMutatingRequestsInflight > 0
        else { throw BootstrapError(.badOption, "--max-requests-inflight must allow at least one request") }
        configuration.requestsInflightMax = self.maxRequestsInflight
        configuration.mutatingRequestsInflightMax = self.maxMutatingRequestsInflight
        configuration.audit = try self.audit.configuration()
    }

    static func duration(_ text: String, flag: String) throws -> Duration {
        guard let nanoseconds = DurationText.decode(text), nanoseconds >= 0 else {
            throw BootstrapError(.badOption, "\(flag): \"\(text)\" is not a duration")
        }
        return .nanoseconds(nanoseconds)
    }
}
