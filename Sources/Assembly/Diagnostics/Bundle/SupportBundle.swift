internal import Archives
internal import Blocking
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import Lifecycle
internal import Linux
package import Logging
package import NodeConfiguration
internal import NodeState
internal import Reporting
internal import Supervision

/// One archive with all that is needed to look into a problem from afar (`martlet support-bundle`).
///
/// It is made from a list of what goes in, never from a directory: keys, kubeconfigs, the store, the audit log, the
/// pods' logs and specs, ConfigMaps and Secrets are not read at all. All text also passes through `Redaction`.
package struct SupportBundle: Sendable {
    /// A file of the archive.
    package typealias Entry = (name: String, text: String)

    private static let bytesMax = 16 << 20
    private static let logLinesMax = 10_000
    private static let objectsMax = 5000
    private static let commands = [
        ("rules/nftables", "nft list ruleset"), ("rules/iptables", "iptables-save -c"),
        ("rules/ip6tables", "ip6tables-save -c"), ("rules/iptables-legacy", "iptables-legacy-save -c"),
        ("rules/ip6tables-legacy", "ip6tables-legacy-save -c"), ("network/links", "ip -d -s address"),
        ("network/routes", "ip route show table all"), ("network/routing-rules", "ip rule"),
        ("network/neighbours", "ip neighbour"), ("network/listeners", "ss -lntup"),
        ("network/resolv.conf", "cat /etc/resolv.conf"), ("machine/kernel", "uname -a"),
        ("machine/system", "cat /etc/os-release"), ("machine/memory", "cat /proc/meminfo /proc/loadavg"),
        ("machine/disks", "df -lTh"), ("machine/processes", "ps -eo pid,ppid,stat,etime,time,rss,comm"),
    ]

    private let subject: any DiagnosticSubject
    private let node: NodeQuestions

    /// Refers to nodes, which need not run.
    package init(_ subject: any DiagnosticSubject, logger: Logger) {
        self.subject = subject
        self.node = NodeQuestions(options: subject.options, logger: logger)
    }

    /// Writes the archive, which only its owner can read. A part that cannot be gathered holds the error instead.
    /// - Parameter path: a file that does not exist yet; nil for a new one in the current directory.
    package func write(to path: String?) async throws {
        let now = SystemWallClock().now().secondsSinceEpoch
        let name = "martlet-support-\(self.node.options.nodeName)-\(now)"
        let path = path.map { Files.kind(of: "\($0)/.") == .directory ? "\($0)/\(name).tar" : $0 } ?? "\(name).tar"
        guard Files.kind(of: path) == nil else { throw BootstrapError(.file, "\(path) exists: choose another name") }
        let entries = await self.entries()
        let file = try Descriptor(path: path, [.writeOnly, .create, .exclusive], mode: 0o600)
        do {
            let tar = try TarWriter(file)
            for entry in entries {
                let bytes = Array((Redaction.text(entry.text) + "\n").utf8)
                let place = "\(name)/\(entry.name)"
                let size = Int64(bytes.count)
                try tar.begin(ArchiveEntry(path: place, kind: .file, mode: 0o600, size: size, modified: (Int(now), 0)))
                try bytes.withUnsafeBytes(tar.write)
            }
            try tar.finish()
        } catch {
            try? Files.remove(path)
            throw BootstrapError(.file, "cannot write \(path): \(error); name a file on another disk")
        }
        Console().line(
            "Wrote \(path). It has no keys, tokens or Secrets, but names and addresses: look before you share it."
        )
    }

    private func entries() async -> [Entry] {
        async let status = self.subject.status(logger: self.node.logger)
        async let objects = self.objects()
        let entries = await self.subject.supportFiles()
        let report = await status
        let json = (try? DiagnosticOutput.json(report)) ?? ""
        return await [("status.txt", report.lines.joined(separator: "\n")), ("status.json", json)] + objects + entries
    }

    /// Returns the settings, logs and rules of one machine.
    /// - Parameter entering: turns a command into one that runs on that machine, if it is not this one.
    package static func files(
        of options: ClusterOptions,
        entering: @escaping @Sendable ([String]) throws -> [String] = { $0 }
    ) async -> [Entry] {
        let layout = ClusterLayout(options)
        // A shell command can hold a credential in any form.
        let flags = (DirectoryMarker.read(in: options.dataDirectory)?.record.flags ?? [:]).map {
            "\($0.key) \($0.key.hasSuffix("-command") ? Redaction.placeholder : $0.value)"
        }
        var entries: [Entry] = [("configuration.txt", flags.sorted().joined(separator: "\n"))]
        entries.append(("network/cni.json", Files.line(layout.networkList) ?? ""))
        entries.append(("martlet.log", await Self.attempt { try await Self.log(of: options) }))
        for path in CrashDirectory(path: layout.crashes).reports {
            entries.append(("crashes/\(path.dropFirst(layout.crashes.count + 1))", Files.line(path) ?? ""))
        }
        return entries
            + (await Self.commands.mapAtOnce { name, command in
                let text = await Self.attempt { try await Self.output(of: command, entering: entering) }
                return ("\(name).txt", "$ \(command)\n\(text)")
            })
    }

    private static func log(of options: ClusterOptions) async throws -> String {
        try await NodeLog(options).entries(LogQuery(lines: Self.logLinesMax)).map(\.text).joined(separator: "\n")
    }

    private static func output(of command: String, entering: ([String]) throws -> [String]) async throws -> String {
        var words = command.split(separator: " ").map(String.init)
        // Asking for the tables of a kind of iptables that is not in use would load its modules.
        if words[0].contains("-legacy"),
            Files.line("/proc/net/\(words[0].hasPrefix("ip6") ? "ip6" : "ip")_tables_names") == nil
        {
            return ""
        }
        words = try entering(words)
        guard let program = Program(words[0]) else { return "\(words[0]) is not installed" }
        let outcome = try await program.outcome(Array(words.dropFirst()), outputBytesMax: Self.bytesMax)
        return String(decoding: outcome.output + outcome.errors, as: UTF8.self)
    }

    private static func attempt(_ body: @escaping @Sendable () async throws -> String) async -> String {
        do {
            return try await withTimeLimit(probeTimeLimit * 4, body)
        } catch {
            return "not available: \(error)"
        }
    }

    private func objects() async -> [Entry] {
        var first = ListOptions()
        first.limit = Self.objectsMax
        var own = first
        if self.node.options.isWorker { own.fieldSelector = "spec.nodeName=\(self.node.options.nodeName)" }
        let lists: [(name: String, rows: @Sendable (KubernetesClient) async throws -> [[String]])] = [
            (
                "events",
                { [first] in try await $0.list(CoreV1.Event.self, first).items.map(Self.row).sorted { $0[0] < $1[0] } }
            ),
            ("pods", { [own] in try await $0.list(CoreV1.Pod.self, own).items.map(Self.row) }),
            ("nodes", { [first] in try await $0.list(CoreV1.Node.self, first).items.map(Self.row) }),
        ]
        return await lists.mapAtOnce { name, rows in
            let text = await Self.attempt {
                try await self.node.askAPI(rows).map { $0.joined(separator: "\t") }.joined(separator: "\n")
            }
            return ("\(name).txt", text)
        }
    }

    private static func row(_ event: CoreV1.Event) -> [String] {
        let time = TimeText.encode(seconds: max(event.lastSeenSeconds, event.metadata.creationTimestamp.seconds))
        let object = "\(event.involvedObject.kind) \(event.metadata.namespace)/\(event.involvedObject.name)"
        // The events of probes and hooks quote a container's command or output, which may hold its Secrets.
        let quotes = ["Unhealthy", "ProbeWarning", "FailedPostStartHook", "FailedPreStopHook"].contains(event.reason)
        let message = quotes ? "\(event.message.prefix { $0 != ":" }): \(Redaction.placeholder)" : event.message
        return [time, event.type, object, event.reason, "x\(event.occurrences)", message]
    }

    private static func row(_ pod: CoreV1.Pod) -> [String] {
        let containers = (pod.status.initContainerStatuses + pod.status.containerStatuses).map {
            let state = $0.state.waiting?.reason ?? $0.state.terminated?.reason ?? "Running"
            return "\($0.name) (\($0.image)): \(state), \($0.restartCount) restarts"
        }
        return [
            "\(pod.metadata.namespace)/\(pod.metadata.name)", pod.spec.nodeName, pod.status.phase.rawValue,
            pod.status.podIP,
        ]
            + containers
    }

    private static func row(_ node: CoreV1.Node) -> [String] {
        let info = node.status.nodeInfo
        return [node.metadata.name, info.kubeletVersion, info.kernelVersion, info.containerRuntimeVersion]
            + node.status.addresses.map(\.address) + node.spec.podCIDRs + node.spec.taints.map { "taint \($0.key)" }
            + node.status.conditions.map { "\($0.type.rawValue)=\($0.status.rawValue)" }
    }
}
