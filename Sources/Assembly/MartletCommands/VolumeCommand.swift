internal import ArgumentParser
internal import Diagnostics
internal import Lifecycle
internal import LocalClusters
internal import Node
internal import NodeConfiguration

/// `martlet volume`: the volumes of the built-in StorageClass.
struct VolumeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "volume",
        abstract: "List the copies of local volumes, bring one back, move one to another node, or erase one.",
        subcommands: [List.self, Recover.self, Move.self, Erase.self]
    )

    private static let copyHelp = ArgumentHelp("A copy, as `martlet volume list` names it.", valueName: "name")

    struct List: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "list",
            abstract: "List every copy of a local volume on every node, with the command that brings it back."
        )

        @Option(name: .shortAndLong, help: "The output format.") var output = DiagnosticOutput.text
        @OptionGroup var node: InstalledNodeFlag
        @OptionGroup var logging: LoggingFlags

        func run() async throws {
            try await VolumeList.print(self.node.volumeOptions(), output: self.output, logger: self.logging.logger())
        }
    }

    struct Recover: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "revive",
            abstract: "Give a claim the data of a kept, stray or older copy, and keep its present data.",
            discussion: "Run it on a control plane. It makes the PVC and its PersistentVolume again if they are gone."
        )

        @Argument(help: "The PVC, as NAMESPACE/NAME.") var claim: String
        @Option(help: VolumeCommand.copyHelp) var copy: String?
        @OptionGroup var node: InstalledNodeFlag
        @OptionGroup var confirmation: ConfirmationFlag
        @OptionGroup var logging: LoggingFlags

        func run() async throws {
            try await VolumeRecovery(claim: self.claim, copy: self.copy, confirmation: self.confirmation.value)
                .run(self.node.volumeOptions(), logger: self.logging.logger())
        }
    }

    struct Erase: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "erase",
            abstract: "Erase the data that this machine keeps of deleted claims, or one copy on any node."
        )

        @Argument(help: "A claim as NAMESPACE/NAME, or a namespace. By default all are erased.") var claim: String?
        @Option(help: VolumeCommand.copyHelp) var copy: String?
        @OptionGroup var node: InstalledNodeFlag
        @OptionGroup var confirmation: ConfirmationFlag
        @OptionGroup var logging: LoggingFlags

        func validate() throws {
            guard self.claim == nil || self.copy == nil else {
                throw ValidationError("Name a claim or --copy, not both.")
            }
        }

        func run() async throws {
            let options = try self.copy == nil ? self.node.options() : self.node.volumeOptions()
            let erasure = VolumeErasure(
                options,
                nodes: options.target.nodeOptions,
                confirmation: self.confirmation.value,
                logger: self.logging.logger()
            )
            guard let copy else { return try await erasure.eraseKept(of: self.claim) }
            try await erasure.erase(copy: copy)
        }
    }

    struct Move: AsyncParsableCommand {
        static let configuration = CommandConfiguration(
            commandName: "move",
            abstract: "Copy a claim's data to another node, bind it there, and delete the first copy.",
            discussion: """
                Run it on a control plane, while no pod uses the claim. If it is interrupted, the cluster finishes the \
                move or gives the claim back to its pods.
                """
        )

        @Argument(help: "The PVC, as NAME, pvc/NAME or NAMESPACE/NAME.") var claim: String
        @Option(name: .shortAndLong, help: "Its namespace.") var namespace = "default"
        @Option(help: ArgumentHelp("The node that is to have it.", valueName: "node")) var to: String
        @OptionGroup var node: InstalledNodeFlag
        @OptionGroup var logging: LoggingFlags

        func run() async throws {
            let names = self.claim.parts("/")
            let hasNamespace = names.count == 2 && !["pvc", "persistentvolumeclaim"].contains(names[0])
            try await VolumeMove.run(
                claim: names.count == 2 ? names[1] : self.claim,
                in: hasNamespace ? names[0] : self.namespace,
                to: self.to,
                options: self.node.volumeOptions(),
                logger: self.logging.logger()
            )
        }
    }
}

extension InstalledNodeFlag {
    /// Returns the options, if the nodes can be asked about their volumes from here.
    fileprivate func volumeOptions() throws -> ClusterOptions {
        let options = try self.options()
        try VolumeReport.checkIsAvailable(options, isRunning: options.target.isRunning)
        return options
    }
}
