internal import APIRules
internal import KubernetesAPI
internal import NodeTunnel

/// A request's attributes, parsed from its method, path and query, for authorization, metrics and routing.
struct RequestInfo: Hashable, Sendable {
    /// The decoded path without its query.
    var path: String
    /// get, list, watch, create, update, patch, delete or deletecollection; of other paths the method in lower case.
    var verb: String
    /// The path names a resource of the API.
    var isResourceRequest = false
    /// The API group; "" is core.
    var group = ""
    var version = ""
    var namespace = ""
    var resource = ""
    var subresource = ""
    /// The object, "" for a collection.
    var name = ""
    /// True if the path itself asks for a watch: the deprecated form, which old clients still use.
    var isWatchPath = false
    /// Path segments after the subresource: of proxied requests the rest of the path.
    var remainder: [String] = []

    /// Subresources of namespaces, which would otherwise read as resources inside of one.
    private static let namespaceSubresources: Set<String> = ["status", "finalize"]

    init(method: String, path: String, query: QueryParameters) {
        self.path = path
        self.verb = method.lowercased()
        let segments = path.split(separator: "/").map(String.init)
        guard let first = segments.first, first == "api" || first == "apis" else { return }
        let prefixCount = first == "api" ? 2 : 3
        guard segments.count > prefixCount else { return }
        if first == "apis" { self.group = segments[1] }
        self.version = segments[prefixCount - 1]
        self.isResourceRequest = true
        self.verb = Self.verb(of: method)
        var rest = segments[prefixCount...]
        if rest.first == "watch" {
            rest = rest.dropFirst()
            self.verb = "watch"
            self.isWatchPath = true
        }
        self.readResource(Array(rest))
        self.refineVerb(query)
    }

    /// True for requests that may stay open for as long as the client wants.
    var isLongRunning: Bool {
        self.verb == "watch" || ["log", "exec", "attach", "portforward", "proxy"].contains(self.subresource)
            || self.path == TunnelProtocol.path
    }

    /// True if the query's selectors are part of the authorization decision.
    var takesSelectors: Bool {
        !self.isWatchPath && ["list", "watch", "deletecollection"].contains(self.verb)
    }

    /// True if the path has an empty segment, as when a script's variable for the namespace is unset. Only a trailing
    /// slash and what follows the subresource may have one.
    var hasEmptySegment: Bool {
        guard self.path.contains("//") else { return false }
        let segments = self.path.split(separator: "/", omittingEmptySubsequences: false).dropFirst()
        let routedCount = segments.count { !$0.isEmpty } - self.remainder.count
        return segments.prefix(routedCount).contains("")
    }

    /// True if the resource has a path of this form. No other may be served, because it was authorized as something
    /// else: for a namespace that does not contain the object, or as a watch.
    func isPath(of definition: ResourceDefinition) -> Bool {
        guard self.subresource.isEmpty || !self.isWatchPath else { return false }
        // Kubernetes ignores what follows the subresource of a custom resource.
        guard self.remainder.isEmpty || self.subresource == "proxy" || definition.custom != nil else { return false }
        if self.namespace.isEmpty {
            return !definition.isNamespaced || (self.name.isEmpty && definition.verbs.contains(.list))
        }
        // A Namespace counts as being inside itself.
        return definition.isNamespaced
            || (self.group.isEmpty && self.resource == "namespaces" && self.name == self.namespace)
    }

    private mutating func readResource(_ segments: [String]) {
        var segments = segments[...]
        if segments.first == "namespaces", segments.count > 1 {
            self.namespace = segments[1]
            if segments.count > 2, !Self.namespaceSubresources.contains(segments[2]) {
                segments = segments.dropFirst(2)
            }
        }
        self.resource = segments.first ?? ""
        self.name = segments.dropFirst().first ?? ""
        self.subresource = segments.dropFirst(2).first ?? ""
        self.remainder = Array(segments.dropFirst(3))
    }

    private mutating func refineVerb(_ query: QueryParameters) {
        guard self.name.isEmpty else {
            return
        }
        switch self.verb {
        case "get": self.verb = query.flag("watch") ? "watch" : "list"
        case "delete": self.verb = "deletecollection"
        default: break
        }
    }

    private static func verb(of method: String) -> String {
        switch method {
        case "POST": "create"
        case "GET", "HEAD": "get"
        case "PUT": "update"
        case "PATCH": "patch"
        case "DELETE": "delete"
        default: ""
        }
    }
}
