internal import ClientSession
internal import KubernetesClient
internal import Logging
internal import NIOCore
internal import Transport

/// Fetches the manifests that `-f URL` names.
enum ManifestDownload {
    private static let bytesMax = 256 << 20
    private static let redirectsMax = 10

    static func fetch(_ start: HTTPURL, named name: String) async throws -> [UInt8] {
        var url = start
        for _ in 0...Self.redirectsMax {
            let (status, location, body) = try await Self.get(url)
            if status == 200 { return body }
            guard (300..<400).contains(status), let next = location.flatMap(url.resolve) else {
                throw CommandError("unable to read URL \"\(name)\", server reported status code=\(status)")
            }
            guard next.isSecure || !url.isSecure else {
                throw CommandError("unable to read URL \"\(name)\": it redirects from HTTPS to HTTP")
            }
            url = next
        }
        throw CommandError("unable to read URL \"\(name)\": stopped after \(Self.redirectsMax) redirects")
    }

    private static func get(_ url: HTTPURL) async throws -> (status: Int, location: String?, body: [UInt8]) {
        var options = HTTPClientOptions(proxy: try ProxySettings.current.proxy(for: url))
        options.version = .http1
        let tls = url.isSecure ? TLSClientConfiguration(trust: .system) : nil
        let client = try HTTPClient(endpoint: url.endpoint, tls: tls, options: options, logger: Logger(label: "mctl"))
        return try await client.shuttingDown {
            var head = HTTPRequestHead(
                method: "GET",
                path: url.path.nonEmpty ?? "/",
                headers: ["user-agent": ClientProgram.name]
            )
            head.authority = url.authority
            let response = try await client.execute(head, timeout: .seconds(300))
            let body = try await response.body.collect(upTo: Self.bytesMax)
            return (response.status, response.headers.first("location"), Array(buffer: body))
        }
    }
}
