internal import Controllers
internal import KubernetesClient
internal import LocalVolumes
package import Logging
internal import VolumeCopies

/// The erasure of copies at a person's wish (`martlet volume erase`).
package struct VolumeErasure {
    private let options: ClusterOptions
    private let confirmation: Confirmation
    private let logger: Logger
    private let console = Console()

    /// Takes the node on this machine. Nothing is read yet.
    package init(_ options: ClusterOptions, confirmation: Confirmation, logger: Logger) {
        self.options = options
        self.confirmation = confirmation
        self.logger = logger
    }

    /// Erases the data that this node keeps of deleted claims. It needs no API.
    /// - Parameter owner: a claim as `NAMESPACE/NAME`, or a namespace; nil for all.
    package func eraseKept(of owner: String?) throws {
        let directory = VolumeDirectory(root: ClusterLayout(self.options).volumes)
        let chosen = try directory.copies().filter {
            $0.place == .kept && [nil, $0.owner.claim, $0.owner.namespace].contains(owner)
        }
        guard !chosen.isEmpty else {
            return self.console.line("This node keeps no deleted volume\(owner.map { " of \($0)" } ?? "").")
        }
        try self.confirm(chosen.map { "\($0.owner.claim.nonEmpty ?? "<unknown>") (\($0.volume))" })
        for copy in chosen { try directory.erase(copy) }
    }

    /// Erases one copy on any node.
    /// - Throws: `BootstrapError` if a PersistentVolume has no other copy that its pods get.
    package func erase(copy name: String) async throws {
        try VolumeReport.checkIsControlPlane(self.options)
        try await KubernetesClient.with(kubeconfig: self.options.kubeconfig, logger: self.logger) { client in
            let (report, chosen) = try await self.dispensableCopy(named: name, client: client)
            try self.confirm(["\(report.claim(of: chosen)): \(report.describe(chosen))"])
            // The answer may have taken long.
            _ = try await self.dispensableCopy(named: name, client: client)
            try await VolumeInventory.send(CopyOrder(.erase, for: chosen.copy), to: chosen.node, client: client)
        }
    }

    private func dispensableCopy(named name: String, client: KubernetesClient) async throws -> (
        VolumeReport, PlacedCopy
    ) {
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
        try self.confirmation.ask(self.console, refusal: "nothing was erased")
    }
}
