internal import Core
package import Documents
internal import KubernetesAPI
package import KubernetesClient
internal import NIOCore
internal import Wire

/// A command's connection: the server, and the namespace that it works in.
package struct Session: Sendable {
    /// The client through which all requests go.
    package var client: KubernetesClient
    /// The kubeconfig's settings, with the flags on top.
    package var profile: ClientProfile
    /// The namespace that `--namespace` names, which a manifest must not contradict.
    package var chosenNamespace: String?
    /// The destination of results and warnings.
    package var terminal: any OutputStreams
    var discovery = Discovery()

    /// The namespace of requests: that of the flag, or else that of the context.
    package var namespace: String { self.chosenNamespace ?? self.profile.namespace }

    /// Makes a session that has not asked for the server's resources yet.
    package init(
        client: KubernetesClient,
        profile: ClientProfile = ClientProfile(),
        chosenNamespace: String? = nil,
        terminal: any OutputStreams
    ) {
        self.client = client
        self.profile = profile
        self.chosenNamespace = chosenNamespace
        self.terminal = terminal
    }

    /// Sends an object or a patch as JSON, and returns the server's response.
    package func send(_ value: JSONValue, _ request: APIRequest) async throws -> JSONValue {
        var request = request
        request.setBody(json: value)
        return try await self.client.json(request)
    }

    /// The server's response; nil if the object is not found.
    package func find(_ request: APIRequest) async throws -> JSONValue? {
        do {
            return try await self.client.json(request)
        } catch let error as StatusError where error.isNotFound {
            return nil
        }
    }

    /// Prints a response's body as it arrives.
    /// - Parameter skipped: the number of bytes to leave out at its start.
    /// - Returns: its length.
    @discardableResult
    package func printBody(of request: APIRequest, skipping skipped: Int = 0) async throws -> Int {
        let body = try await self.client.stream(request)
        var count = 0
        while let chunk = try await body.next() {
            self.terminal.write(Array(chunk.readableBytesView.dropFirst(max(0, skipped - count))))
            count += chunk.readableBytes
        }
        return count
    }

    /// Sends a request to any path, as `--raw` does, and prints the response.
    package func sendRaw(_ verb: APIVerb, to path: String, body: [UInt8]? = nil) async throws {
        guard path.hasPrefix("/") else { throw CommandError("--raw must be a path that begins with a slash: \(path)") }
        var request = APIRequest(path: path)
        request.verb = verb
        request.accept = "application/json, */*"
        request.contentType = "application/json"
        request.body = body.map { ByteBuffer(bytes: $0) }
        guard body != nil else {
            try await self.printBody(of: request)
            return
        }
        self.terminal.write(lines: [try await self.client.json(request).text])
    }

    /// Gets an object in the session's namespace. If the namespace itself does not exist, the error says so.
    package func get(_ resource: ServedResource, _ name: String) async throws -> Message {
        let namespace = resource.isNamespaced ? self.namespace : nil
        do {
            return try await self.client.get(resource.groupVersionResource, namespace: namespace, name: name)
        } catch {
            throw await self.blamingNamespace(error, namespace)
        }
    }

    /// Returns the error of a missing namespace in place of that of an object which was not found in it.
    package func blamingNamespace(_ error: any Error, _ namespace: String?) async -> any Error {
        guard (error as? StatusError)?.isNotFound == true, let namespace, namespace != "default" else { return error }
        do {
            _ = try await self.client.get(CoreV1.Namespace.self, name: namespace)
            return error
        } catch let lack {
            return (lack as? StatusError)?.isNotFound == true ? lack : error
        }
    }

    /// Waits for `body`, and returns nil if `limit` passes first. After a second, a terminal shows what is awaited.
    package func waiting<Result: Sendable>(
        for what: String,
        limit: Duration?,
        _ body: @escaping @Sendable () async throws -> Result
    ) async throws -> Result? {
        try await SystemWallClock().withTimeout(limit) { () -> Result in
            guard TerminalStyle.errors.isLive else { return try await body() }
            return try await race(body) {
                defer { self.terminal.writeError(TerminalStyle.eraseLine) }
                for seconds in 1... {
                    try await SystemWallClock().sleep(for: .seconds(1))
                    self.terminal.writeError(TerminalStyle.eraseLine + "Waiting for \(what) (\(seconds)s)")
                }
                throw CancellationError()
            }
        }
    }
}
