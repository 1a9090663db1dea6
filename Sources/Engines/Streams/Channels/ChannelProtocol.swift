/// One of the subprotocols by which Kubernetes carries several streams over one WebSocket connection: each message
/// begins with the number of its channel.
package struct ChannelProtocol: Hashable, Sendable {
    /// The channels of exec and attach.
    package enum Channel: UInt8, Sendable, CaseIterable {
        case input = 0
        case output = 1
        case error = 2
        /// The channel for the command's exit status.
        case status = 3
        case resize = 4
        /// The channel for close messages in version 5. The payload is the number of the channel to close.
        case close = 255
    }

    /// The version, 1 to 5. Below 4 the status is plain text; from 5 on a single channel can be closed (KEP-4006).
    package var version: Int
    /// True if messages are text: a digit for the channel, followed by base64.
    package var isBase64: Bool

    package init(version: Int, isBase64: Bool = false) {
        self.version = version
        self.isBase64 = isBase64
    }

    /// Parses a subprotocol name; nil if it is unknown.
    package init?(name: String) {
        switch name {
        case "", "channel.k8s.io": self.init(version: 1)
        case "base64.channel.k8s.io": self.init(version: 1, isBase64: true)
        case "v4.channel.k8s.io": self.init(version: 4)
        case "v4.base64.channel.k8s.io": self.init(version: 4, isBase64: true)
        case "v5.channel.k8s.io": self.init(version: 5)
        default: return nil
        }
    }

    /// The subprotocol's name in the WebSocket handshake.
    package var name: String {
        let base = self.isBase64 ? "base64.channel.k8s.io" : "channel.k8s.io"
        return self.version == 1 ? base : "v\(self.version).\(base)"
    }

    /// True if the exit status is sent as a JSON `Status`.
    package var hasStructuredStatus: Bool { self.version >= 4 }
}
