internal import ClusterPKI
internal import Controllers
internal import Core
internal import DesiredObjects
package import Identity
package import KubernetesClient
package import Logging
internal import Node
package import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Settings
internal import Supervision

/// The start of a first control plane, which other machines can then join (`martlet init`).
package struct ClusterInitialization {
    /// The first bootstrap token.
    private let record: BootstrapToken.Record
    /// The key that encrypts the uploaded certificates.
    private let key: CertificateKey
    private let uploadCerts: Bool
    private let dryRun: Bool
    private let logger: Logger

    /// Takes the choices of the command line. Nothing is changed before `run`.
    package init(
        record: BootstrapToken.Record,
        key: CertificateKey,
        uploadCerts: Bool,
        dryRun: Bool,
        logger: Logger
    ) {
        self.record = record
        self.key = key
        self.uploadCerts = uploadCerts
        self.dryRun = dryRun
        self.logger = logger
    }

    /// Checks the machine, starts the node in the background, and prints the commands with which others join.
    /// - Throws: `BootstrapError` if the machine is in a cluster already, fails a check, or does not become ready.
    package func run(_ configuration: ClusterConfiguration) async throws {
        guard !self.dryRun else { return try await self.initialize(configuration, as: nil) }
        try await NodeOperation.run(.initialization, in: configuration.dataDirectory) {
            try await self.initialize(configuration, as: $0)
        }
    }

    private func initialize(_ configuration: ClusterConfiguration, as operation: NodeOperation?) async throws {
        let record = self.record
        let key = self.key
        var configuration = configuration
        let options = try Self.options(&configuration)
        let layout = ClusterLayout(options)
        let console = Console()
        for choice in configuration.choices { console.note("\(choice)") }
        guard try await Preflight(options: options).begin(dryRun: self.dryRun, console: console) else { return }
        try await operation?.takeNode()
        let saved = configuration.saved
        let former = (record: saved.record, file: saved.appliedFile)
        configuration.adopt(options.record, insteadOf: options.document)
        try configuration.save()
        do {
            try await BackgroundProcess(layout: layout, console: console).start(
                options.upArguments(asVerboseAs: CommandLine.arguments)
            )
        } catch {
            guard ProcessLock.holder(path: layout.pidFile) == nil else { throw error }
            try saved.write(former.record)
            try saved.write(former.file)
            throw error
        }
        configuration.record.hasStore = true
        try configuration.save()
        try await options.handOverToService(console: console, logger: self.logger)
        if let advice = try? HostFirewall.examine(options).advice { console.line("\n\(advice)") }
        guard !options.skips(.bootstrapToken) else { return }
        let uploads = self.uploadCerts && !options.skips(.uploadCertificates)
        let logger = self.logger
        let command = try await KubernetesClient.with(kubeconfig: options.kubeconfig, logger: logger) { client in
            try await ClusterInfo.waitUntilPublished(client)
            if uploads {
                try await UploadedCertificates.upload(SharedKeys(directory: layout.pki), sealedWith: key, client)
            }
            try await client.create(record.secret)
            return try await ClusterInfo.joinCommand(for: record, client)
        }
        guard !options.skips(.showJoinCommand) else { return }
        if uploads {
            console.line("\nTo add a control plane within two hours, run on it as root:\n")
            console.emit(ConsoleEvent(command: command + UploadedCertificates.joinFlags(key)))
        }
        console.line("\nTo add a worker, run on it as root:\n")
        console.emit(ConsoleEvent(command: command))
        if options.apiServer.authentication.anonymous == false {
            console.line("")
            console.warning("no machine can join while anonymous access is switched off.")
        }
    }

    /// Returns the options, after checking them against what is already on the machine.
    private static func options(_ configuration: inout ClusterConfiguration) throws -> ClusterOptions {
        guard !configuration.isInClusterOfSeveral else {
            throw BootstrapError(
                .badOption,
                "this machine is in a cluster already: \(command: .up(.detach)) starts it, "
                    + "\(command: .createToken()) on the control plane adds nodes, \(command: .reset) removes it"
            )
        }
        try configuration.assume(.controlPlane)
        try configuration.avoidHostNetworks()
        let options = try configuration.options()
        try DataDiskRecord(dataDirectory: options.dataDirectory).check()
        guard ProcessLock.holder(path: ClusterLayout(options).pidFile) == nil else {
            throw BootstrapError(.badOption, "a cluster of `martlet up` is running: run \(command: .stop()) first")
        }
        let network = options.networking
        try options.checkUnchanged(options.node.$name, network.$podCIDRs, network.$serviceCIDRs, network.$dnsDomain)
        // The preflight check of the ranges can name a free one.
        if try options.rangeProblems(isJoining: false).isEmpty || options.nodeAddress == options.podGateway {
            try options.checkIsOnNetwork()
        }
        try options.checkHasPodRangesForOtherNodes()
        return options
    }
}

extension ClusterInfo {
    /// Returns when other nodes can join a control plane that has just been started.
    package static func waitUntilPublished(_ client: KubernetesClient) async throws {
        while (try? await ClusterInfo(client)) == nil { try await SystemWallClock().sleep(for: .milliseconds(20)) }
    }
}

extension ClusterOptions {
    /// Throws if the first node would take a whole pod CIDR.
    package func checkHasPodRangesForOtherNodes() throws {
        for range in self.podRanges where range.prefixLength >= range.nodeMaskSize {
            let share = range.family == .ipv4 ? 24 : 120
            let remedy = "choose a /\(share - 8) or leave the flag out"
            throw BootstrapError(
                .badOption,
                "--pod-network-cidr \(range) is too small: each node takes a /\(share), so \(remedy)"
            )
        }
    }
}
