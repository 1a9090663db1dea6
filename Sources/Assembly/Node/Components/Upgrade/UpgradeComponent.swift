package import Kubelet
internal import Linux
internal import Logging
package import NodeConfiguration
internal import NodeState
package import Reporting
internal import Settings
internal import Supervision

extension UpgradeSection: NodeComponent {
    package var logNames: [String] { ["upgrade"] }
    package var fileNames: [String] { [UpgradeDirectory.name] }

    package func configure(_ kubelet: inout Kubelet.Configuration, on node: NodeContext) {
        // A kube-apiserver would pass these requests on for everybody who may use `nodes/proxy`.
        guard node.hasOwnControlPlane else { return }
        let endpoint = UpgradeEndpoint(node.options, logger: node.logger.of("upgrade"))
        kubelet.maintenance[UpgradeDirectory.name] = { await endpoint.answer($0, path: $1, to: $2) }
    }

    package func tasks(on node: NodeContext) async -> [ComponentTask] {
        // The copy of a program that was kept runs until this start.
        await node.logger.of("upgrade").attempt { try await UpgradeEndpoint(node.options, logger: node.logger).tidy() }
        return []
    }

    package func findings(_ options: ClusterOptions) -> [Finding] {
        let layout = ClusterLayout(options)
        let directory = UpgradeDirectory(layout)
        guard let process = ProcessLock.holder(path: layout.pidFile),
            let program = Files.linkTarget("/proc/\(process)/exe"), directory.isProvisional(program)
        else { return [] }
        let what = "an upgrade is not finished, and a reboot would bring back \(directory.installedPath(of: program))"
        let remedy = "unless it is still running, repeat \(command: .upgrade(allNodes: true)) on a control plane"
        return [Finding(.upgradeUnfinished, what, remedy: remedy)]
    }
}
