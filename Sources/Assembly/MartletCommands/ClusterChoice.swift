internal import Linux
internal import LocalClusters
internal import NodeState
internal import Reporting

/// The choice of a named cluster for a command that works on one. It is read before the other flags, because those can
/// name files in the cluster's namespaces.
struct ClusterChoice {
    private static let flag = "--cluster"

    /// The command line without the flag.
    private(set) var words: [String]
    private(set) var flagValue: String?

    /// The cluster that the flag or the environment names. Inside a cluster, commands start each other with the flag.
    var name: String? {
        guard NamedClusterRecord.current == nil else { return nil }
        return self.flagValue ?? CurrentProcess.environment(NamedCluster.variable)?.nonEmpty
    }

    init(_ words: [String]) throws {
        self.words = words
        let own = words.prefix { $0 != "--" }
        guard let index = own.firstIndex(where: { $0.cut(at: "=").head == Self.flag }) else { return }
        var value = self.words.remove(at: index).cut(at: "=").tail
        if value == nil, index + 1 < own.count { value = self.words.remove(at: index) }
        self.flagValue = value?.nonEmpty
        guard self.flagValue != nil else {
            throw BootstrapError(.badOption, "\(Self.flag) needs the name of a cluster")
        }
    }
}
