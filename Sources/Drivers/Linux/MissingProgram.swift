/// A program that is not installed, with the way to get it on this machine's distribution.
package struct MissingProgram: Error, Sendable, CustomStringConvertible {
    /// The names of the programs' packages: Debian's, and those of the distributions that have another.
    private static let packages: [(programs: [String], usual: String, others: [Distribution: String])] = [
        (["nft"], "nftables", [:]),
        (["iptables", "ip6tables", "iptables-nft", "ip6tables-nft"], "iptables", [.fedora: "iptables-nft"]),
        (
            ["iptables-legacy", "ip6tables-legacy"], "iptables",
            [.fedora: "iptables-legacy", .alpine: "iptables-legacy"]
        ),
        (["ip", "bridge"], "iproute2", [.fedora: "iproute"]),
        (["wg"], "wireguard-tools", [:]),
        (["haproxy"], "haproxy", [:]),
        (["runc"], "runc", [:]),
        (["slirp4netns"], "slirp4netns", [:]),
        (["timeout"], "coreutils", [:]),
        (["nsenter", "unshare", "blkid"], "util-linux", [:]),
        (["mount", "umount"], "mount", [.fedora: "util-linux", .suse: "util-linux", .arch: "util-linux"]),
        (["mkfs.ext2", "mkfs.ext3", "mkfs.ext4", "resize2fs"], "e2fsprogs", [:]),
        (["mkfs.xfs", "xfs_growfs"], "xfsprogs", [:]),
        (["mkfs.btrfs", "btrfs"], "btrfs-progs", [.suse: "btrfsprogs"]),
        (["iscsiadm"], "open-iscsi", [.fedora: "iscsi-initiator-utils"]),
        (["busybox"], "busybox-static", [.fedora: "busybox", .arch: "busybox"]),
        (
            ["mount.nfs"], "nfs-common",
            [.fedora: "nfs-utils", .suse: "nfs-client", .alpine: "nfs-utils", .arch: "nfs-utils"]
        ),
        (
            ["portmap"], "containernetworking-plugins",
            [.suse: "cni-plugins", .alpine: "cni-plugins", .arch: "cni-plugins"]
        ),
        (
            ["newuidmap", "newgidmap"], "uidmap",
            [.fedora: "shadow-utils", .suse: "shadow", .alpine: "shadow-subids", .arch: "shadow"]
        ),
    ]

    package let name: String
    private let distribution: Distribution?

    package init(_ name: String, on distribution: Distribution? = .current) {
        self.name = name
        self.distribution = distribution
    }

    /// The command that installs the program; nil if its package or the distribution is unknown.
    package var command: String? {
        guard let distribution, let entry = Self.packages.first(where: { $0.programs.contains(self.name) }) else {
            return nil
        }
        return "\(distribution.installCommand) \(entry.others[distribution] ?? entry.usual)"
    }

    /// The next step, as the end of a sentence.
    package var remedy: String { self.command.map { "run `\($0)`" } ?? "install the package that has \(self.name)" }

    package var description: String { "\(self.name) is not installed: \(self.remedy)" }
}
