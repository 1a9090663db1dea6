internal import Core
internal import Documents
internal import KubernetesClient
package import Logging
internal import NIOCore
internal import Node
package import NodeConfiguration
internal import Transport

/// An API server's response to `GET /version`, which gives its version and, in the Date header, its time.
package struct ServerGreeting: Sendable {
    /// The maximum clock skew. New certificates are backdated by five minutes, so a node that is further behind would
    /// consider its certificate not yet valid.
    package static let clockSkewSecondsMax: Int64 = 300

    package let minorVersion: Int?
    /// The seconds by which this machine's clock is ahead.
    package let skewSeconds: Int64

    /// Queries the server without verifying its certificate, because verification would fail with a wrong clock.
    package init(from endpoint: ControlPlaneEndpoint, logger: Logger) async throws {
        let configuration = endpoint.client(trust: .anyone)
        let http = try HTTPClient(endpoint: configuration.endpoint, tls: configuration.tls, logger: logger)
        let (response, body) = try await http.shuttingDown {
            let response = try await http.execute(
                HTTPRequestHead(method: "GET", path: "/version"),
                timeout: .seconds(10)
            )
            return (response, try await response.body.collect(upTo: 1 << 16))
        }
        let version = try? YAMLReader.value(Array(body.readableBytesView))["gitVersion"]?.string
        self.minorVersion = version.flatMap(VersionSkew.minor)
        let time = response.headers.first("date").flatMap(TimeText.decode(httpDate:))
        self.skewSeconds = time.map { SystemWallClock().now().secondsSinceEpoch - $0 } ?? 0
    }

    /// The problems that this program and this machine would have as a node of that server.
    func problems(asControlPlane: Bool) -> [PreflightCheck: [String]] {
        var problems: [PreflightCheck: [String]] = [:]
        if abs(self.skewSeconds) > Self.clockSkewSecondsMax {
            let skew = "\(abs(self.skewSeconds) / 60) minutes \(self.skewSeconds > 0 ? "ahead of" : "behind")"
            problems[.clock] = ["this machine's clock is \(skew) the control plane's: run `timedatectl set-ntp true`"]
        }
        if let server = self.minorVersion, let own = VersionSkew.minor(in: ProductVersion.kubernetes) {
            problems[.versionSkew] =
                asControlPlane
                ? VersionSkew.blockers(from: server, to: own, controlPlanes: [:], workers: [:])
                : [VersionSkew.blocker(kubelet: own, server: server)].compactMap(\.self)
        }
        return problems
    }
}
