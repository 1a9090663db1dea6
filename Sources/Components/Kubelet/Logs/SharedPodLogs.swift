internal import Glibc
internal import Linux

/// The directories in which log shippers look for the logs of pods: `/var/log/pods`, and `/var/log/containers` with a
/// link for each container. Blocking.
///
/// Another kubelet may have left its files there. This one therefore marks the directories of its pods, and removes
/// only those and the links into them.
package struct SharedPodLogs: Hashable, Sendable {
    private static let markerName = ".martlet"
    private static let linkSuffix = ".log"
    private static let nameBytesMax = 255

    /// The directory that has a directory for each pod.
    package let pods: String
    /// The directory of the links.
    package let links: String

    /// Names the two directories below the machine's directory of logs.
    package init(below directory: String = "/var/log") {
        self.pods = "\(directory)/pods"
        self.links = "\(directory)/containers"
    }

    /// Marks the log directory of a pod as this kubelet's.
    package static func mark(_ directory: String) throws {
        try Files.write([], to: "\(directory)/\(Self.markerName)", mode: 0o640)
    }

    /// True if the entry of `pods` with this name is this kubelet's.
    func owns(_ name: some StringProtocol) -> Bool { Files.exists("\(self.pods)/\(name)/\(Self.markerName)") }

    /// The name of a container's link, from which log shippers read its pod, namespace, name and ID.
    static func linkName(pod: String, namespace: String, container: String, id: String) -> String {
        let stem = "\(pod)_\(namespace)_\(container)-\(id)".utf8.prefix(Self.nameBytesMax - Self.linkSuffix.utf8.count)
        return String(decoding: stem, as: UTF8.self) + Self.linkSuffix
    }

    /// Creates a container's link. A name that was cut may be that of the container's previous run, which it replaces.
    func link(_ name: String, to log: String) throws {
        try ConfinedDirectory(creating: self.links).remove(name)
        let path = "\(self.links)/\(name)"
        guard symlink(log, path) == 0 else { throw SyscallError(call: "symlink", object: path, errno: Glibc.errno) }
    }

    /// This kubelet's links by name, each with the directory of the pod that it leads into.
    func ownLinks() -> [String: String] {
        var found: [String: String] = [:]
        for name in (try? Files.names(in: self.links)) ?? [] {
            guard let target = Files.linkTarget("\(self.links)/\(name)"), target.hasPrefix(self.pods + "/"),
                let pod = target.trimmingPrefix(self.pods).split(separator: "/").first, self.owns(pod)
            else { continue }
            found[name] = "\(self.pods)/\(pod)"
        }
        return found
    }

    /// Removes links by their names.
    func removeLinks(_ names: some Sequence<String>) throws {
        for name in names { try Files.remove("\(self.links)/\(name)") }
    }

    /// Removes all of this kubelet's logs and links.
    package func removeAll() throws {
        try self.removeLinks(self.ownLinks().keys)
        for name in (try? Files.names(in: self.pods)) ?? [] where self.owns(name) {
            try Files.removeTree("\(self.pods)/\(name)")
        }
    }
}

extension Kubelet.Configuration {
    /// The shared directories if the pods' logs are in them; nil if this kubelet has a directory to itself.
    var sharedLogs: SharedPodLogs? {
        let shared = SharedPodLogs()
        return self.podLogsDirectory == shared.pods ? shared : nil
    }
}
