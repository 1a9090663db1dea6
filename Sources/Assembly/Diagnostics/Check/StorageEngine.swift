internal import Core
internal import KubernetesAPI
internal import KubernetesClient
internal import Lifecycle
internal import Linux
internal import NodeConfiguration
internal import Reporting

/// A storage driver that needs something of each machine. Its own pods only crash, or hang, without that.
package enum StorageEngine: String, CaseIterable, Sendable {
    case longhorn, nfs

    /// Something that a driver needs.
    struct Need {
        var what: String
        var remedy: String
        var isMet: (StorageHost) -> Bool
    }

    private var title: String { self == .longhorn ? "Longhorn" : "csi-driver-nfs" }
    /// The label `app` of the driver's pod on each node.
    private var app: String { self == .longhorn ? "longhorn-manager" : "csi-nfs-node" }

    /// The sources are Longhorn's "Installation Requirements", and the environment check of its manager.
    private var needs: [Need] {
        let nfs = Need.module("nfs", for: self == .nfs ? "all volumes" : "ReadWriteMany volumes and backups")
        guard self == .longhorn else { return [nfs] }
        let tools = ["bash", "curl", "findmnt", "grep", "awk", "blkid", "lsblk"]
        return [
            .program("iscsiadm", from: "open-iscsi"),
            Need(what: "iscsid", remedy: "run `systemctl enable --now iscsid`") { $0.hasISCSIDaemon },
            .module("iscsi_tcp", for: "all volumes"), nfs, .program("mount.nfs", from: "nfs-common"),
            Need(
                what: "multipathd to leave its disks alone",
                remedy: #"add blacklist { devnode "^sd[a-z0-9]+" } to /etc/multipath.conf, or disable multipathd"#
            ) { !$0.hasGreedyMultipath },
        ] + tools.map { Need.program($0, from: nil) }
    }

    /// Returns the check of a machine.
    func check(of host: StorageHost) -> CheckResult {
        let findings = self.needs.filter { !$0.isMet(host) }.map {
            Finding(.preflight, "\(self.title) needs \($0.what)", remedy: $0.remedy)
        }
        return CheckResult(self.title, "its needs on this machine", findings: findings)
    }

    /// Returns the drivers that have a pod on a node; none if the API does not tell.
    static func running(on node: NodeQuestions) async -> [StorageEngine] {
        let own = ListOptions(fieldSelector: "spec.nodeName=\(node.options.nodeName)")
        let pods = (try? await node.askAPI { try await $0.list(CoreV1.Pod.self, own).items }) ?? []
        return Self.allCases.filter { engine in pods.contains { $0.metadata.labels["app"] == engine.app } }
    }
}

extension StorageEngine.Need {
    fileprivate static func program(_ name: String, from package: String?) -> Self {
        Self(what: "the program \(name)", remedy: "install \(package.map { "the package \($0)" } ?? "it")") {
            $0.hasProgram(name)
        }
    }

    fileprivate static func module(_ name: String, for users: String) -> Self {
        Self(what: "the kernel module \(name) for \(users)", remedy: "boot a kernel that has it") { $0.hasModule(name) }
    }
}

/// The facts about a machine that storage drivers depend on.
struct StorageHost {
    /// The directory below which the machine's files are.
    var root = ""

    /// Longhorn runs these in the machine's namespaces, so those that come with Martlet do not count.
    func hasProgram(_ name: String) -> Bool {
        ["/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin"].contains {
            Files.exists("\(self.root)\($0)/\(name)")
        }
    }

    /// True if the module is loaded, built in, or can be loaded.
    func hasModule(_ name: String) -> Bool {
        let release = Files.line("\(self.root)/proc/sys/kernel/osrelease") ?? ""
        return Files.exists("\(self.root)/sys/module/\(name)")
            || ["builtin", "dep"].contains {
                self.text("/lib/modules/\(release)/modules.\($0)").contains("/\(name).ko")
            }
    }

    /// True if the daemon runs, or systemd listens on its socket.
    var hasISCSIDaemon: Bool { self.text("/proc/net/unix").contains("@ISCSIADM_ABSTRACT_NAMESPACE") }

    /// True if multipathd would take the disks that iSCSI brings, which can then not be mounted.
    var hasGreedyMultipath: Bool {
        let lines = self.text("/etc/multipath.conf").parts("\n").map(\.trimmed).filter { !$0.hasPrefix("#") }
        let blacklist = lines.drop { !$0.hasPrefix("blacklist") || $0.hasPrefix("blacklist_") }.joined().parts("}")
        let hasBlacklist = ["devnode", "vendor"].contains { blacklist.first?.contains($0) == true }
        return self.text("/proc/net/unix").contains("multipathd") && !hasBlacklist
    }

    private func text(_ path: String) -> String {
        String(decoding: (try? Files.read(self.root + path, upTo: 16 << 20)) ?? [], as: UTF8.self)
    }
}
