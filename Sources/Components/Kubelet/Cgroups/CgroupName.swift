internal import KubernetesAPI

/// A cgroup's name, as path components from the root.
struct CgroupName: Hashable, Sendable, CustomStringConvertible {
    private static let podPrefix = "pod"

    var words: [String]

    init(_ words: [String]) { self.words = words }

    /// Parses a cgroup path as flags give it: `/`, `/system`, or `/system.slice/kubelet.slice`.
    init(path: String) {
        self.words = path.split(separator: "/").map { word in
            guard word.hasSuffix(".slice") else { return String(word) }
            // The name of a slice repeats those above it.
            return word.dropLast(".slice".count).split(separator: "-").last.map(String.init) ?? ""
        }
    }

    /// The group of all pods.
    static func pods(_ configuration: Kubelet.Configuration) -> CgroupName {
        CgroupName(path: configuration.cgroupRoot).below("kubepods")
    }

    /// The group of a pod.
    static func pod(_ pod: CoreV1.Pod, _ configuration: Kubelet.Configuration) -> CgroupName {
        Self.pods(configuration).quality(CoreV1.PodQOSClass.of(pod)).pod(uid: pod.metadata.uid)
    }

    /// Returns the cgroup for a QoS class, given that this is the cgroup of all pods. Guaranteed pods have no cgroup
    /// for their class: they lie directly in this one.
    func quality(_ quality: CoreV1.PodQOSClass) -> CgroupName {
        switch quality {
        case .burstable: self.below("burstable")
        case .bestEffort: self.below("besteffort")
        default: self
        }
    }

    /// Returns a pod's cgroup, given that this is the cgroup of its QoS class.
    func pod(uid: String) -> CgroupName { self.below(Self.podPrefix + uid) }

    /// The name as Kubernetes prints it: `[kubepods burstable podu1]`.
    var description: String { "[\(self.words.joined(separator: " "))]" }
    /// The name like `description`, but with each component in quotes.
    var quoted: String { "[\(self.words.map { "\"\($0)\"" }.joined(separator: " "))]" }

    func below(_ word: String) -> CgroupName { CgroupName(self.words + [word]) }

    /// The group that this one is in; nil for the top.
    var parent: CgroupName? { self.words.isEmpty ? nil : CgroupName(self.words.dropLast()) }

    /// Returns the cgroup's path in a hierarchy, which is also the name that the runtime uses. In slice names a dash
    /// separates levels, so dashes in a component become underscores: `/kubepods.slice/kubepods-podu_1.slice`.
    func path(_ driver: CgroupDriver) -> String {
        guard driver == .systemd else { return "/" + self.words.joined(separator: "/") }
        var path = ""
        var prefix = ""
        for word in self.words {
            prefix += (prefix.isEmpty ? "" : "-") + word.replacing("-", with: "_")
            path += "/\(prefix).slice"
        }
        return path.isEmpty ? "/" : path
    }

    /// Returns the pod UID in a cgroup directory's name; nil if the directory is not a pod's cgroup.
    static func podUID(ofDirectory name: String, _ driver: CgroupDriver) -> String? {
        var word = name[...]
        if driver == .systemd {
            guard word.hasSuffix(".slice") else { return nil }
            word = word.dropLast(".slice".count)
            if let dash = word.lastIndex(of: "-") { word = word[word.index(after: dash)...] }
        }
        guard word.hasPrefix(Self.podPrefix), word.count > Self.podPrefix.count else { return nil }
        let uid = String(word.dropFirst(Self.podPrefix.count))
        return driver == .systemd ? uid.replacing("_", with: "-") : uid
    }
}
