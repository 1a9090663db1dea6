/// The authorization attributes of a request to the kubelet: a verb on a subresource of the node.
struct RequestAttributes: Hashable, Sendable {
    var verb: String
    /// The node's subresource.
    var subresource: String

    /// Paths below `/stats`, `/metrics`, `/logs` and `/checkpoint` are parts of their own, all others are `proxy`.
    init(method: String, path: String) {
        self.verb =
            switch method {
            case "POST": "create"
            case "GET": "get"
            case "PUT": "update"
            case "PATCH": "patch"
            case "DELETE": "delete"
            default: ""
            }
        let first = path.prefix { $0 != "?" }.split(separator: "/", maxSplits: 1).first ?? ""
        self.subresource =
            switch first {
            case "stats", "metrics", "checkpoint": String(first)
            case "logs": "log"
            default: "proxy"
            }
    }
}
