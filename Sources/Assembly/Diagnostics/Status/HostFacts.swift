internal import Core
internal import Glibc
internal import Lifecycle
internal import Linux
internal import Node
package import NodeConfiguration
internal import NodeState
internal import Proxy
package import Reporting
internal import Transport

/// The state of the machine that a node depends on. `init(_:isRunning:)` gathers it, and `findings` judges it.
package struct HostFacts: Codable, Sendable {
    /// The file system of one of the node's directories.
    struct Disk: Codable, Sendable {
        var path: String
        var freeBytes: UInt64
        var capacityBytes: UInt64
        var lacksInodes = false
        var isReadOnly = false
    }

    var disks: [Disk] = []
    /// The sysctls that a running node needs, but that are 0.
    var disabledSysctls: [String] = []
    var trackedConnections = 0
    var trackedConnectionsMax = 0
    var missingCgroupControllers: [String] = []
    /// The link that has the node's address; nil if none has it.
    var uplink: String?
    var uplinkMTU: Int?
    /// The steps that bring the node back, if no link has its address.
    var lostAddressRemedy: String?
    /// The largest MTU among the pods, and the largest that the uplink can carry to other nodes.
    var podMTU: Int?
    var podMTUMax: Int?
    /// The firewalls that are active beside Martlet's own rules.
    var firewalls: [String] = []
    /// True if Martlet adds its rule to those firewalls, and a sentence for each that lacks it.
    var managesFirewalls = true
    var firewallGaps: [String] = []
    /// A sentence for each of the cluster's ranges that the machine's own networks use too.
    var rangeCollisions: [String] = []
    /// The conflicts at the paths that DaemonSets expect.
    var pathConflicts: [HostPathConflict] = []
    /// The directory of the programs that this `martlet` carries; nil if it has none.
    var bundle: String?
    /// The directory that has the files of a node without root; nil for any other node.
    var userDirectory: String?
    /// The HTTP proxy for image pulls, without its password.
    var httpProxy: String?

    /// The problems that stop the pods' packets, and that therefore explain a failed probe.
    package var networkFindings: [Finding] {
        var findings = self.disabledSysctls.map { name in
            let isBridge = name.hasPrefix("net.bridge.")
            return Finding(
                .sysctlOff,
                "\(name) is 0, so "
                    + (isBridge
                        ? "NetworkPolicies miss the traffic within this node" : "pods reach only their own node"),
                cause: "another program or a file in /etc/sysctl.d has switched it off, or /proc/sys is read-only",
                steps: [.run("sysctl -w \(name)=1")]
            )
        }
        for gap in self.firewallGaps where self.managesFirewalls {
            let remedy = "see \(command: .logs("firewall"))"
            findings.append(
                Finding(.firewall, gap, cause: "the firewall was reloaded, or cannot be changed", remedy: remedy)
            )
        }
        if self.trackedConnectionsMax > 0, self.trackedConnections >= self.trackedConnectionsMax / 10 * 9 {
            findings.append(
                Finding(
                    .conntrackFull,
                    "the conntrack table has \(self.trackedConnections) of \(self.trackedConnectionsMax) entries",
                    cause: "the machine has more connections than its limit allows; the kernel drops new ones",
                    steps: [.run("sysctl -w net.netfilter.nf_conntrack_max=\(self.trackedConnectionsMax &* 4)")]
                )
            )
        }
        return findings
    }

    var findings: [Finding] {
        var findings = self.disks.compactMap(Self.finding) + self.networkFindings
        if let mtu = self.podMTU, let limit = self.podMTUMax, mtu > limit {
            findings.append(
                Finding(
                    .mtu,
                    "pods have an MTU of \(mtu), but \(self.uplink ?? "its link") carries only \(limit) for them",
                    cause: "they started before the link's MTU was lowered, or before `martlet init` made a tunnel",
                    remedy: "raise an MTU that was lowered, or recreate this node's pods, since new ones get \(limit)"
                )
            )
        }
        // A CNI provider's links and routes lie in the pod range too, and have a finding of their own.
        let hasProvider = self.pathConflicts.contains { if case .provider = $0 { true } else { false } }
        findings += (hasProvider ? [] : self.rangeCollisions).map {
            Finding(
                .rangeCollision,
                $0,
                cause: "a network, a VPN or another cluster has those addresses; they or the pods cannot be reached",
                remedy: "leave that network, or remove its route or rules; only a new cluster can have other ranges"
            )
        }
        return findings + self.pathConflicts.map(\.finding)
            + KernelRequirements.findings(lacking: self.missingCgroupControllers)
    }

    private static func finding(_ disk: Disk) -> Finding? {
        if disk.isReadOnly {
            return Finding(
                .diskReadOnly,
                "the file system of \(disk.path) is read-only",
                cause: "it was mounted so, or the kernel has found errors on the disk, which `dmesg` shows",
                remedy: "if the disk is sound: mount -o remount,rw $(findmnt -no TARGET -T \(disk.path))"
            )
        }
        guard disk.lacksInodes || disk.freeBytes < min(disk.capacityBytes / 20, 10 << 30) else { return nil }
        let state = disk.lacksInodes ? "has no inodes left" : disk.freeBytes < 1 << 20 ? "is full" : "is nearly full"
        let advice = "free some space; `du -xhd1 \(disk.path)` and \(command: .listImages) show where it went"
        return Finding(
            .diskFull,
            "the disk of \(disk.path) \(state): \(disk.freeBytes >> 20) MiB of \(disk.capacityBytes >> 20) are free",
            cause: "images, logs, volumes or other files have filled it; pods are evicted, and writes fail",
            steps: [RemedyStep(action: .freeSpace, path: disk.path, text: advice)]
        )
    }
}

extension HostFacts {
    /// - Parameter isRunning: false to leave out what the node sets up itself when it starts.
    init(_ options: ClusterOptions, isRunning: Bool) {
        var devices: Set<UInt64> = []
        for directory in [options.dataDirectory, ClusterLayout(options).store, options.stateDirectory] {
            let path = Files.nearestExisting(directory)
            let isReadOnly = access(path, W_OK) != 0 && errno == EROFS
            guard let device = Files.identity(of: path)?.device, devices.insert(device).inserted,
                let usage = try? LinuxSystemCalls().usage(ofFileSystemAt: path)
            else { continue }
            var disk = Disk(path: path, freeBytes: usage.availableBytes, capacityBytes: usage.capacityBytes)
            disk.lacksInodes = usage.inodes > 0 && usage.inodesFree < 64
            disk.isReadOnly = isReadOnly
            self.disks.append(disk)
        }
        self.trackedConnections = Self.sysctl("net.netfilter.nf_conntrack_count") ?? 0
        self.trackedConnectionsMax = Self.sysctl("net.netfilter.nf_conntrack_max") ?? 0
        self.missingCgroupControllers = KernelRequirements.missingControllers
        self.bundle = try? BundledFiles.directory(restoringLostFiles: true)
        self.userDirectory = PrivateNetwork.userDirectory
        let links = (try? HostLinks().links) ?? [:]
        self.uplink = links.first { $0.value.addresses.contains(options.nodeAddress) }?.key
        self.uplinkMTU = self.uplink.flatMap { links[$0]?.mtu }
        let proxies = options.proxySettings
        self.httpProxy = ["HTTPS_PROXY", "HTTP_PROXY"].compactMap { try? proxies.proxy(in: $0) }.first.map { "\($0)" }
        let firewall = try? HostFirewall.examine(options)
        self.firewalls = firewall?.names ?? []
        self.managesFirewalls = firewall?.isManaged ?? true
        guard isRunning else { return }
        self.firewallGaps = firewall?.gaps ?? []
        self.pathConflicts = options.hostPaths?.conflicts ?? []
        if self.uplink == nil {
            let follows =
                "wait ten seconds, in which the node follows its machine; else see \(command: .logs("network"))"
            self.lostAddressRemedy = options.isNodeAddressFixed ? options.lostAddressRemedy : follows
        }
        if !options.hasExternalNetwork, options.ignoredChecks.isDisjoint(with: ["all", "addressranges"]),
            let networks = try? HostNetworks.read(besides: options, hasStarted: true)
        {
            self.rangeCollisions = RangeKind.allCases.flatMap { networks.collisions($0, of: options) }
        }
        self.disabledSysctls = options.families.flatMap { family in
            let forwarding = family == .ipv4 ? "net.ipv4.ip_forward" : "net.ipv6.conf.all.forwarding"
            let filter = "net.bridge.bridge-nf-call-\(family == .ipv4 ? "iptables" : "ip6tables")"
            // Martlet switches the filter on only where it has made the bridge.
            let hasBridge = links[options.bridgeName] != nil && !options.skips(.proxy)
            return (hasBridge ? [forwarding, filter] : [forwarding]).filter { Self.sysctl($0) == 0 }
        }
        self.podMTU = links.values.filter { $0.bridge == options.bridgeName }.map(\.mtu).max()
        if options.isMultiNode {
            self.podMTUMax = try? options.networking.backend.podMTU(nodeAddress: options.nodeAddress)
        }
    }

    /// Gathers the facts, and gives a running node a moment to put its rule back into a firewall that was just loaded.
    package static func settled(_ options: ClusterOptions, isRunning: Bool) async -> HostFacts {
        var facts = HostFacts()
        _ = try? await becomesTrue(within: NodeContext.followInterval * 1.5, every: NodeContext.followInterval / 8) {
            facts = HostFacts(options, isRunning: isRunning)
            return !facts.managesFirewalls || facts.firewallGaps.isEmpty
        }
        return facts
    }

    private static func sysctl(_ name: String) -> Int? {
        Files.line("/proc/sys/" + name.replacing(".", with: "/")).flatMap { Int($0) }
    }
}
