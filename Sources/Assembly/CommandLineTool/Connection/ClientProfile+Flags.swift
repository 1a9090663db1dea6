internal import ClientSession
internal import Documents
internal import KubernetesClient
internal import Linux

extension ClientProfile {
    /// The profile of a command: that of the kubeconfig, with the flags on top.
    init(_ options: GlobalOptions) throws {
        try self.init(
            kubeconfig: options.kubeconfig,
            context: options.context,
            cluster: options.cluster,
            user: options.user.last,
            server: options.server
        )
        self.userAgent = ClientProgram.name
        self.allowsPlugin = { try Preferences.load().allows(plugin: $0) }
        options.override(cluster: &self.cluster)
        options.override(user: &self.user)
        self.name = options.server ?? options.cluster ?? self.name
        if let name = options.asUser?.nonEmpty { self.user[at: "as"] = .string(name) }
        if let uid = options.asUid?.nonEmpty { self.user[at: "as-uid"] = .string(uid) }
        if !options.asGroup.isEmpty { self.user[at: "as-groups"] = JSONValue(strings: options.asGroup) }
        for (key, pairs) in Dictionary(grouping: options.asUserExtra.map { $0.cut(at: "=") }, by: \.head) {
            let values = pairs.compactMap(\.tail)
            guard values.count == pairs.count else { throw CommandError("--as-user-extra \(key) is not KEY=VALUE") }
            self.user[at: "as-user-extra", key: key] = JSONValue(strings: values)
        }
        let timeout = options.requestTimeout
        guard let duration = DurationArgument(argument: timeout) ?? DurationArgument(argument: timeout + "s") else {
            throw CommandError("--request-timeout \(timeout) is not a duration such as 5s or 2m")
        }
        self.requestTimeout = duration.limit
    }
}
