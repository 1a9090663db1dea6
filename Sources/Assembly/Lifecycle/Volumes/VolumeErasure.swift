internal import ClusterPKI
internal import Controllers
internal import KubernetesClient
internal import LocalVolumes
package import Logging
internal import Node
package import NodeConfiguration
internal import NodeState
package import Reporting
internal import Supervision
internal import VolumeCopies

/// The erasure of copies at a person's wish (`martlet volume erase`).
package struct VolumeErasure {
    private let options: ClusterOptions
    private let nodes: [ClusterOptions]
    private let confirmation: Confirmation
    private let logger: Logger
    private let console = Console()

    /// Takes the options with which the API is reached, and those of each node on this machine. Nothing is read yet.
    package init(_ options: ClusterOptions, nodes: [ClusterOptions], confirmation: Confirmation, logger: Logger) {
        self.options = options
        self.nodes = nodes
        self.confirmation = confirmation
        self.logger = logger
    }

    /// Erases the data that the nodes on this machine keep of deleted claims.
    /// - Parameter owner: a claim as `NAMESPACE/NAME`, or a namespace; nil for all.
    /// - Throws: `BootstrapError` if they keep none of that owner, or if a restored cluster may need any of them.
    package func eraseKept(of owner: String?) async throws {
        var chosen: [(directory: VolumeDirectory, copy: VolumeCopy)] = []
        for node in self.nodes {
            let directory = VolumeDirectory(root: ClusterLayout(node).volumes)
            for copy in try directory.copies() where copy.place == .kept {
                if [nil, copy.owner.claim, copy.owner.namespace].contains(owner) { chosen.append((directory, copy)) }
            }
        }
        guard !chosen.isEmpty else {
            guard let owner else { return self.console.line("This machine keeps no deleted volume.") }
            let advice = "\(command: .listVolumes) on a control plane shows all, with their claims as NAMESPACE/NAME"
            throw BootstrapError(.badOption, "this machine keeps no deleted volume of \(owner): \(advice)")
        }
        try await self.checkAreStillDeleted(chosen.map(\.copy))
        try self.confirm(chosen.map { "\($0.copy.owner.claim.nonEmpty ?? "<unknown>") (\($0.copy.volume))" })
        // The answer may have taken long.
        try await self.checkAreStillDeleted(chosen.map(\.copy))
        for (directory, copy) in chosen { try directory.erase(copy) }
    }

    /// A full disk can keep the API from starting, so `--force` does without its answer.
    private func checkAreStillDeleted(_ copies: [VolumeCopy]) async throws {
        for node in self.nodes { try KeptVolumeRules.checkIsNotBeingRestored(node) }
        let returned: VolumeCopy?
        do {
            returned = try await self.firstReturned(of: copies)
        } catch {
            guard !self.confirmation.force else { return }
            let risk = "a restored cluster may have these volumes again, and the API does not say (\(error))"
            throw BootstrapError(.notReady, "nothing was erased, since \(risk). --force erases them all the same")
        }
        guard let returned else { return }
        let text = "the volume \(returned.volume) of the claim \(returned.owner.claim) is back, so nothing was erased"
        throw BootstrapError(.badOption, "\(text). See \(command: .status) on a control plane")
    }

    /// Returns the first copy whose volume the API has again.
    private func firstReturned(of copies: [VolumeCopy]) async throws -> VolumeCopy? {
        let configuration = try NodeQuestions(options: self.options, logger: self.logger).clientConfiguration()
        return try await KubernetesClient.with(configuration, logger: self.logger) { client in
            for copy in copies where try await !KeptVolumeRules.isStillDeleted(copy.volume, asking: client) {
                return copy
            }
            return nil
        }
    }

    /// Erases one copy on any node.
    /// - Throws: `BootstrapError` if a PersistentVolume has no other copy that its pods get.
    package func erase(copy name: String) async throws {
        try await KubernetesClient.with(kubeconfig: self.options.kubeconfig, logger: self.logger) { client in
            let (report, chosen) = try await self.dispensableCopy(named: name, client: client)
            if chosen.copy.place == .moved {
                self.console.warning("a backup from before the move needs this copy's record to find the volume.")
            }
            try self.confirm(["\(report.claim(of: chosen)): \(report.describe(chosen))"])
            // The answer may have taken long.
            _ = try await self.dispensableCopy(named: name, client: client)
            try await VolumeInventory.send(CopyOrder(.erase, for: chosen.copy), to: chosen.node, client: client)
        }
    }

    private func dispensableCopy(named name: String, client: KubernetesClient) async throws -> (
        VolumeReport, PlacedCopy
    ) {
        try KeptVolumeRules.checkIsNotBeingRestored(self.options)
        let report = try await VolumeReport(self.options, client: client)
        let chosen = try report.copy(named: name)
        guard let state = report.state(of: chosen.copy.volume), !state.binding.isReclaimed else {
            return (report, chosen)
        }
        guard !state.silentNodes.contains(state.binding.node) else {
            throw BootstrapError(
                .notReady,
                "the volume's node \(state.binding.node) does not answer, so nothing was erased"
            )
        }
        guard state.copies.contains(where: { $0 != chosen && report.isCurrent($0) }) else {
            let text = "the claim \(report.claim(of: chosen)) has no other live copy, so nothing was erased"
            throw BootstrapError(.badOption, "\(text). To be rid of its data, delete the claim")
        }
        return (report, chosen)
    }

    private func confirm(_ copies: [String]) throws {
        self.console.line("This erases for good:")
        for copy in copies { self.console.line("  \(copy)") }
        try self.confirmation.ask(self.console, ifDeclined: "nothing was erased")
    }
}
