internal import ArgumentParser
internal import Core
internal import Identity
internal import Kubelet
internal import KubernetesAPI
internal import KubernetesClient
internal import Linux
internal import Logging
internal import Transport
internal import Wire

/// `martlet join`: makes this machine a worker node. Nothing is written before the cluster is verified, and a join that
/// was interrupted later can be repeated.
struct JoinCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "join",
        abstract: "Join a cluster as a worker node, with the command that `martlet init` printed.",
        discussion: """
            The node runs in the background; after a reboot or `martlet stop`, `martlet up` starts it again. Address \
            ranges, DNS domain and feature gates are the cluster's.
            """
    )

    @Argument(help: "HOST:PORT of the API server.") var endpoint: ControlPlaneEndpoint
    @Option(help: "Bootstrap token.") var token: String
    @Option(help: "Hash of the cluster CA's public key, as sha256:HEX; may be repeated.")
    var discoveryTokenCaCertHash: [String]
    @OptionGroup var cluster: ClusterFlags
    @OptionGroup var logging: LoggingFlags

    func run() async throws {
        try HostRequirements.check()
        let token = try BootstrapToken.parse(self.token)
        let (console, logger) = (Console(), self.logging.logger())
        var own = try self.cluster.options()
        own.nodeAddress = self.cluster.nodeIP ?? self.endpoint.localAddress ?? own.nodeAddress
        let layout = ClusterLayout(own)
        let info = try await console.step("discovery") {
            let hashes = self.discoveryTokenCaCertHash.map { $0.lowercased() }
            return try await ClusterInfo.discover(at: self.endpoint, token: token, hashes: hashes, logger: logger)
        }
        let formerUser = try Self.formerUser(layout, joining: info)
        let client = self.endpoint.client(trust: .authorities(pem: info.authorityPEM), token: token)
        var flags = try await KubernetesClient.with(client, logger: logger) { [own] client in
            try await Self.checkIsFree(own, isKnown: formerUser == "system:node:\(own.nodeName)", client: client)
            return own.flags.merging(try await Self.sharedFlags(client)) { _, shared in shared }
        }
        flags["--worker"] = "true"
        flags["--control-plane-endpoint"] = self.endpoint.description
        // Without the flag, the node follows its address when that changes.
        flags["--node-ip"] = self.cluster.nodeIP
        let options = try UpCommand.parse(SavedFlags.arguments(flags)).options()
        try options.checkIsOnNetwork()
        try await Preflight(options: options).checkAndClaim()
        // From here on `martlet up` makes no control plane of this machine.
        try SavedFlags(dataDirectory: options.dataDirectory).write(flags)
        try await console.step("TLS bootstrap") {
            try await self.bootstrap(options, authorityPEM: info.authorityPEM, logger: logger)
        }
        try await BackgroundProcess(layout: layout, console: console).start(options.upArguments)
    }

    /// The user of this machine's client certificate from an earlier join. Throws if it is in another cluster, or runs.
    private static func formerUser(_ layout: ClusterLayout, joining info: ClusterInfo) throws -> String? {
        let former = try? ClientFlags.connection(layout.kubeletKubeconfig)
        let known = Set(try PublicKeyPin.all(in: former?.certificateAuthorityPEM ?? info.authorityPEM).map(\.hash))
        guard !Files.exists("\(layout.store)/identity"),
            try PublicKeyPin.all(in: info.authorityPEM).contains(where: { known.contains($0.hash) })
        else {
            throw BootstrapError(
                .badOption,
                "this machine is a control plane, or in another cluster: `martlet reset` deletes that for good"
            )
        }
        guard ProcessLock.holder(path: layout.pidFile) == nil else {
            throw BootstrapError(.badOption, "this node has joined already: to join anew, run `martlet stop` first")
        }
        return try former?.clientKeyPair.map { try PeerCertificate(pem: $0.certificatePEM).commonName }
    }

    /// Throws if another node has this one's name or address.
    /// - Parameter isKnown: this machine has joined under the name before.
    private static func checkIsFree(_ own: ClusterOptions, isKnown: Bool, client: KubernetesClient) async throws {
        for node in try await client.list(CoreV1.Node.self).items {
            let name = node.metadata.name
            let remedy = "if that machine is gone, run `kubectl delete node \(name)`; otherwise choose another with"
            if name == own.nodeName {
                guard !isKnown, node.readyCondition?.status == "True" else { continue }
                throw BootstrapError(.badOption, "a Ready node has the name \(name): \(remedy) --node-name")
            } else if node.status.addresses.contains(where: { $0.address == own.nodeAddress }) {
                throw BootstrapError(.badOption, "node \(name) has the address \(own.nodeAddress): \(remedy) --node-ip")
            }
        }
    }

    private static func sharedFlags(_ client: KubernetesClient) async throws -> [String: String] {
        let data = try await client.get(CoreV1.ConfigMap.self, namespace: "kube-system", name: JoinObjects.configName)
            .data
        return Dictionary(
            uniqueKeysWithValues: JoinObjects.sharedFlags.map {
                ("--\($0)", (data[$0] ?? "").filter { !$0.isWhitespace })
            }
        )
    }

    /// Trades the token for the node's client certificate; the token does not stay on the machine.
    private func bootstrap(_ options: ClusterOptions, authorityPEM: String, logger: Logger) async throws {
        let layout = ClusterLayout(options)
        let (path, fresh) = ("\(layout.pki)/bootstrap-kubelet.conf", "\(layout.kubeletKubeconfig).new")
        try Files.makeRestricted(layout.pki)
        try Files.remove(fresh)
        defer { for path in [path, fresh] { try? Files.remove(path) } }
        let cluster = Kubeconfig.Cluster(server: self.endpoint.url, certificateAuthorityPEM: authorityPEM)
        try Kubeconfig(clusterName: "martlet", cluster: cluster, userName: "bootstrap", user: .init(token: self.token))
            .write(to: path)
        try await withStepTimeout("the node's certificate (see `kubectl get csr`)") {
            var files = KubeletCredentials.Options(kubeconfigPath: fresh, certificateDirectory: layout.pki)
            files.bootstrapKubeconfigPath = path
            try await KubeletCredentials(files, nodeName: options.nodeName, logger: logger).client.shutdown()
        }
        try Kubeconfig(path: fresh).write(to: layout.kubeletKubeconfig)
    }
}
