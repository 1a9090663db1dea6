internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import NIOCore
internal import Streams
internal import Synchronization
internal import Transport

/// Connects a page's WebSocket to a command in a container. The messages are those of Kubernetes' channel protocol.
struct TerminalRelay {
    /// A container.
    struct Target {
        let pod: ObjectKey
        let container: String

        /// - Parameter argument: the script's `$0`.
        func request(running script: String, with argument: String, isInteractive: Bool) -> APIRequest {
            APIRequest.stream("exec", of: self.pod, container: self.container)
                .running(["sh", "-c", script, argument], hasInput: isInteractive, hasTerminal: isInteractive)
        }
    }

    /// Sends SIGHUP to the process whose environment has the mark `$0` followed by its own PID. A PID alone could be
    /// another program's after a restart of the container. It uses only builtins, since an image may have nothing else.
    private static let hangUpScript = """
        for folder in /proc/[0-9]*; do
            pid=${folder#/proc/}
            while read -r text || [ -n "$text" ]; do
                case $text in *"$0-$pid-"*) kill -HUP $pid;; esac
            done < $folder/environ
        done
        """
    private static let channels = ChannelProtocol(version: 4)
    private static let heartbeat = Duration.seconds(30)
    /// The time that a shell gets to start, if its page is gone before its first output.
    private static let startTime = Duration.seconds(3)
    private static let requestTimeout = Duration.seconds(20)

    private let browser: WebSocketConnection

    /// Accepts the browser's WebSocket. A page cannot read why a handshake has failed, so that comes first.
    init(accepting exchange: PageExchange) async throws {
        let name = Self.channels.name
        self.browser = try await WebSocketUpgrade.accept(exchange.request, exchange.response, subprotocol: name)
    }

    /// Runs a command with `sh` on a terminal, and carries the messages in both directions until one side ends.
    func run(_ command: String, in target: Target, with client: KubernetesClient) async throws {
        let mark = "\(UInt64.random(in: 0 ... .max))"
        let script = #"export MARTLET_TERMINAL=\#(mark)-$$-; exec sh -c "$0""#
        let request = target.request(running: script, with: command, isInteractive: true)
        let silence = StatusError(.timeout, "the pod's node does not answer", code: 504)
        // Once the request is sent, the command starts, so a page that leaves meanwhile must not cancel this.
        let shell = try await Task {
            try await SystemWallClock().withTimeout(Self.requestTimeout, throwing: silence) {
                try await client.upgrade(request, subprotocols: [Self.channels.name]).socket
            }
        }.value
        let usedChannels = Mutex<Set<UInt8>>([])
        try? await race {
            try await Self.copy(from: self.browser, to: shell) { _ in }
        } against: {
            try await race(self.keepAlive) {
                try await Self.copy(from: shell, to: self.browser) { channel in
                    usedChannels.withLock { _ = $0.insert(channel) }
                }
            }
        }
        // A runtime lets a command go on without its client. The new task outlasts this one's cancellation.
        let used = usedChannels.withLock { $0 }
        if !used.contains(ChannelProtocol.Channel.status.rawValue) {
            await Task { try? await Self.hangUp(mark, in: target, hasStarted: !used.isEmpty, client) }.value
        }
        await shell.close()
        await self.browser.close()
    }

    /// Pings the browser, so that the connection to one that has vanished ends.
    @Sendable private func keepAlive() async throws {
        while true {
            try await SystemWallClock().sleep(for: Self.heartbeat)
            try await self.browser.send(WebSocketFrame.encode(.ping, ByteBuffer()))
        }
    }

    private static func hangUp(_ mark: String, in target: Target, hasStarted: Bool, _ client: KubernetesClient)
        async throws
    {
        if !hasStarted { try await SystemWallClock().sleep(for: Self.startTime) }
        let request = target.request(running: Self.hangUpScript, with: mark, isInteractive: false)
        try await SystemWallClock().withTimeout(Self.requestTimeout) {
            _ = try await PodProcess(request, client: client).wait { _ in }
        }
    }

    /// Tells the page of a failure in the way in which a command's own would arrive.
    func fail(_ error: any Error) async {
        let message = [ChannelProtocol.Channel.status.rawValue] + StatusError(relaying: error).json
        try? await self.browser.send(message: ByteBuffer(bytes: message))
        await self.browser.close()
    }

    /// Sends each piece of a message on as a message of the same channel, so that nothing piles up here.
    /// - Parameter observe: gets the channel of each piece that is not empty.
    private static func copy(
        from source: WebSocketConnection,
        to target: WebSocketConnection,
        observe: (UInt8) -> Void
    ) async throws {
        var decoder = ChannelDecoder(Self.channels)
        while let piece = try await source.next() {
            let event = try decoder.receive(piece.bytes, begins: piece.begins, ends: piece.ends)
            guard case .data(let channel, let bytes) = event else { continue }
            if bytes.readableBytes > 0 { observe(channel) }
            try await target.send(Self.channels.encode(channel: channel, bytes, mask: target.mask))
        }
    }
}
