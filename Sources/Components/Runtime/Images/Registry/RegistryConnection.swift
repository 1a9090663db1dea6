internal import Core
internal import Logging
internal import NIOCore
internal import Synchronization
internal import Transport

/// Fetches from one repository at one host (OCI distribution specification 1.1, pull).
final class RegistryConnection: BlobSource {
    private static let manifestTypes = [
        "application/vnd.oci.image.index.v1+json", "application/vnd.docker.distribution.manifest.list.v2+json",
        "application/vnd.oci.image.manifest.v1+json", "application/vnd.docker.distribution.manifest.v2+json",
    ]
    private static let redirectsMax = 5
    /// The number of times that a request is sent to a host that is busy, as in containerd.
    private static let attemptsMax = 5
    /// The longest `Retry-After` that is waited for. A longer one stands for a quota, and the pod should tell of that.
    private static let pauseMax = Duration.seconds(10)
    /// The timeout for a small response, from the request to its last byte.
    private static let requestTimeout = Duration.seconds(60)

    struct State {
        var clients: [String: HTTPClient] = [:]
        var authorization: String?
    }

    let host: RegistryHost
    let reference: ImageReference
    let credentials: RegistryCredentials?
    private let clock: any WallClock
    private let logger: Logger
    let state = Mutex(State())

    init(
        _ host: RegistryHost,
        _ reference: ImageReference,
        credentials: RegistryCredentials?,
        clock: any WallClock,
        logger: Logger
    ) {
        self.host = host
        self.reference = reference
        self.credentials = credentials
        self.clock = clock
        self.logger = logger
        if case .token = credentials { self.state.withLock { $0.authorization = credentials?.authorization } }
    }

    /// A manifest or index, by tag or digest; the bytes have been checked against the digest if it is one.
    func manifest(_ name: String) async throws -> [UInt8] {
        let subject = ImageDigest(name) == nil ? "tag \(name)" : "manifest \(name)"
        let path = "manifests/\(name)"
        let types = Self.manifestTypes
        let response = try await self.get(path, for: subject, accept: types, timeout: Self.requestTimeout)
        let bytes: [UInt8]
        do {
            bytes = Array(try await response.body.collect(upTo: ImageLimits.documentBytesMax).readableBytesView)
        } catch {
            throw self.failure(at: self.host.root, error)
        }
        if bytes.first(where: { $0 > UInt8(ascii: " ") }) == UInt8(ascii: "<") {
            let text =
                "\(self.host.root.origin) sent a web page for \(subject): it is not a registry, or a proxy answered"
            throw RuntimeError(.failedPrecondition, "\(self.reference): \(text)")
        }
        if let expected = ImageDigest(name), ImageDigest(of: bytes) != expected {
            throw RuntimeError(.corrupt, "digest mismatch in the registry's response for \(expected)")
        }
        return bytes
    }

    func blob(_ digest: ImageDigest, size: Int64, from offset: Int64) async throws -> (body: HTTPBody, isPart: Bool) {
        let range = offset == 0 ? nil : "bytes=\(offset)-"
        let response = try await self.get(
            "blobs/\(digest)",
            for: "blob \(digest)",
            accept: ["*/*"],
            range: range,
            timeout: nil
        )
        return (response.body, response.status == 206)
    }

    /// Closes its connections.
    func shutdown() async {
        let clients = self.state.withLock { state in
            defer { state.clients = [:] }
            return Array(state.clients.values)
        }
        for client in clients { await client.shutdown() }
    }

    // MARK: requests

    /// - Parameter subject: the name of the content in error messages.
    private func get(_ path: String, for subject: String, accept: [String], range: String? = nil, timeout: Duration?)
        async throws -> HTTPClientResponse
    {
        let url = self.host.url("\(self.reference.repository)/\(path)", of: self.reference.registry)
        var headers: HTTPHeaders = ["user-agent": "martlet"]
        // Some proxies forward only one of several fields with the same name.
        headers.append("accept", accept.joined(separator: ", "))
        if let range { headers.append("range", range) }
        var (response, source) = try await self.followPatiently(url, plain: headers, timeout: timeout)
        // A host that the registry redirects to must not choose the token service, which gets the credentials.
        if response.status == 401, source.origin == url.origin {
            try await self.authenticate(response.headers.all("www-authenticate"), on: url)
            (response, source) = try await self.followPatiently(url, plain: headers, timeout: timeout)
        }
        if response.status == 200 || response.status == 206 && range != nil { return response }
        throw await self.error(for: response, of: subject, at: source)
    }

    /// Repeats a request that is answered with 408 or 429.
    private func followPatiently(_ url: HTTPURL, plain: HTTPHeaders, timeout: Duration?) async throws
        -> (response: HTTPClientResponse, source: HTTPURL)
    {
        for attempt in 1..<Self.attemptsMax {
            let answer = try await self.follow(url, plain: plain, timeout: timeout)
            let asked = answer.response.headers.first("retry-after").flatMap { UInt32($0) }
            let pause = asked.map { Duration.seconds($0) } ?? .milliseconds(100 * attempt)
            guard [408, 429].contains(answer.response.status), pause <= Self.pauseMax else { return answer }
            try await self.clock.sleep(for: pause)
        }
        return try await self.follow(url, plain: plain, timeout: timeout)
    }

    private func follow(_ first: HTTPURL, plain: HTTPHeaders, timeout: Duration?) async throws
        -> (response: HTTPClientResponse, source: HTTPURL)
    {
        var url = first
        for _ in 0...Self.redirectsMax {
            var headers = plain
            // Credentials and extra headers are for the registry, and are not sent to the hosts that it redirects to.
            if url.origin == first.origin {
                for (name, value) in self.host.headers { headers.append(name, value) }
                if let authorization = self.state.withLock({ $0.authorization }) {
                    headers.set("authorization", authorization)
                }
            }
            let response = try await self.send(url, headers, timeout: timeout)
            guard (300...399).contains(response.status), let location = response.headers.first("location") else {
                return (response, url)
            }
            guard let next = url.resolve(location), next.isSecure || !url.isSecure else {
                throw RuntimeError(.unavailable, "\(self.reference): redirected to \(location)")
            }
            url = next
        }
        throw RuntimeError(.unavailable, "\(self.reference): too many redirects")
    }

    /// - Parameter form: makes it a POST.
    func send(
        _ url: HTTPURL,
        _ headers: HTTPHeaders,
        form: String? = nil,
        timeout: Duration? = RegistryConnection.requestTimeout
    ) async throws -> HTTPClientResponse {
        let head = HTTPRequestHead(method: form == nil ? "GET" : "POST", path: url.path, headers: headers)
        do {
            let body = form.map { ByteBuffer(string: $0) }
            return try await self.client(url).execute(head, body: body, timeout: timeout)
        } catch {
            throw self.failure(at: url, error)
        }
    }

    private func client(_ url: HTTPURL) throws -> HTTPClient {
        try self.state.withLock { state in
            if let client = state.clients[url.origin] { return client }
            var options = HTTPClientOptions(proxy: try ProxySettings.current.proxy(for: url))
            options.version = .negotiated
            // As in containerd, the registry's CA also counts for its token service and its blob store.
            let others = self.host.tls.trust
            let own = url.origin == self.host.root.origin ? self.host.tls : TLSClientConfiguration(trust: others)
            let tls = url.isSecure ? own : nil
            let client = try HTTPClient(endpoint: url.endpoint, tls: tls, options: options, logger: self.logger)
            state.clients[url.origin] = client
            return client
        }
    }
}
