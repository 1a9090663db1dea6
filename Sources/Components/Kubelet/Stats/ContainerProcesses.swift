internal import Core
internal import Documents
internal import Linux
internal import Synchronization

/// Finds the processes and cgroups of running containers, which CRI's stats do not name. Every common runtime tells the
/// PID in its verbose status. It is asked once for each container, at the first scrape. State: `Mutex`.
final class ContainerProcesses: Sendable {
    /// The main process of a container.
    struct Place: Equatable, Sendable {
        var pid: Int64
        /// The container's cgroup; nil if it has none on the host, as in a virtual machine.
        var cgroup: String?
        var podCgroup: String?

        /// - Parameter cgroups: the text of `/proc/PID/cgroup`. The process may be below its container's cgroup.
        init(pid: Int64, cgroups: String, containerID: String, podUID: String) {
            let paths = cgroups.split(separator: "\n").map { $0.drop { $0 != "/" }.split(separator: "/") }
            func group(named name: String) -> String? {
                for words in paths where !name.isEmpty {
                    guard let end = words.firstIndex(where: { $0.contains(name) }) else { continue }
                    return "/" + words[...end].joined(separator: "/")
                }
                return nil
            }
            self.pid = pid
            self.cgroup = group(named: containerID)
            self.podCgroup = group(named: "pod" + podUID) ?? group(named: "pod" + podUID.replacing("-", with: "_"))
        }
    }

    private let known = Mutex<[String: Place]>([:])

    /// Returns the places of containers by their IDs, and forgets all other containers.
    func places(of containers: [(id: String, podUID: String)], cri: CRIClient) async -> [String: Place] {
        let known = self.known.withLock { $0 }
        var places: [String: Place] = [:]
        for (id, podUID) in containers {
            places[id] = known[id]
            guard places[id] == nil, let info = try? await cri.containerInfo(id),
                let pid = (try? JSONParser.parse(Array(info.utf8)))?["pid"]?.integer, pid > 0,
                let cgroups = Files.line("/proc/\(pid)/cgroup")
            else { continue }
            places[id] = Place(pid: pid, cgroups: cgroups, containerID: id, podUID: podUID)
        }
        self.known.withLock { [places] in $0 = places }
        return places
    }
}
