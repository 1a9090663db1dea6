internal import Reporting
internal import Settings

/// The part that a machine has in its cluster.
package enum NodeRole: String, CaseIterable, SettingValue {
    /// The whole cluster, which no other machine can join. `martlet up` makes it.
    case single
    /// A control plane with its node, made by `martlet init` or `martlet join --control-plane`.
    case controlPlane
    /// A node without a control plane, made by `martlet join`.
    case worker

    /// The command that gives a machine this role.
    package var command: String {
        switch self {
        case .single: "\(command: .up())"
        case .controlPlane: "`martlet init` or `martlet join --control-plane`"
        case .worker: "`martlet join`"
        }
    }

    /// Throws `BootstrapError` on a worker, for a command that needs a control plane's keys.
    package func checkIsControlPlane() throws {
        guard self == .worker else { return }
        throw BootstrapError(.badOption, "this machine is a worker: run the command on a control plane")
    }
}
