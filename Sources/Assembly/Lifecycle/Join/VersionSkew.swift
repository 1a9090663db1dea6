internal import Supervision

/// Kubernetes' version skew policy, in terms of minor versions, and Martlet's own for its data formats.
package enum VersionSkew {
    /// The number of minor versions that a kubelet may be behind the API server.
    private static let kubeletLagMax = 3

    /// True if components of these versions can run side by side, and a node can go from either to the other.
    private static func areAdjacent(_ one: Int, _ other: Int) -> Bool { abs(one - other) <= 1 }

    /// Returns the minor version of the first Kubernetes version in a text, such as 32 for `v1.32.3`.
    package static func minor(in text: String) -> Int? {
        text.firstRange(of: "v1.").flatMap { Int(text[$0.upperBound...].prefix(while: \.isNumber).prefix(4)) }
    }

    /// The reason why such a kubelet may not talk to such an API server; nil if it may.
    package static func blocker(kubelet: Int, server: Int) -> String? {
        let pair = "a kubelet of v1.\(kubelet) and an API server of v1.\(server)"
        if kubelet > server { return "\(pair): the kubelet may not be newer; upgrade the control planes first" }
        guard server - kubelet > Self.kubeletLagMax else { return nil }
        return "\(pair): the kubelet may be \(Self.kubeletLagMax) minor versions behind at most; upgrade it first"
    }

    /// The reason why a node may not go from one program to another, given their `--version`; nil if it may.
    package static func blocker(toDataFormatOf new: String, after old: String) -> String? {
        let newFormat = ProgramVersion.dataFormat(in: new)
        let oldFormat = ProgramVersion.dataFormat(in: old)
        guard newFormat < oldFormat else { return nil }
        return "the new program has the data format \(newFormat), and would misread what format \(oldFormat) has "
            + "written: the release notes say what to do before going back"
    }

    /// The reasons why a control plane may not go from one version to another.
    /// - Parameters:
    ///   - controlPlanes: the versions of the other control planes, by name.
    ///   - workers: the versions of the workers, by name.
    package static func blockers(from old: Int, to new: Int, controlPlanes: [String: Int], workers: [String: Int])
        -> [String]
    {
        let skip = "v1.\(old) to v1.\(new) skips a minor version: go through each in turn"
        let apart = controlPlanes.filter { !Self.areAdjacent($0.value, new) }.map {
            "\($0.key): API servers of v1.\($0.value) and v1.\(new) are more than one minor version apart"
        }
        let kubelets = workers.compactMap { name, version in
            Self.blocker(kubelet: version, server: new).map { "\(name): \($0)" }
        }
        return (Self.areAdjacent(old, new) ? [] : [skip]) + (apart + kubelets).sorted()
    }
}
