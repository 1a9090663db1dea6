internal import Core
internal import Documents
internal import Linux
internal import NodeConfiguration
internal import Reporting
internal import Settings

/// k3s' `config.yaml`, translated key by key (`martlet config translate`). Only `init(paths:)` does I/O.
package struct K3sConfiguration {
    /// The keys that concern one machine or an add-on, with their flags. `FormerSettings` knows the cluster's.
    private static let flags = [
        "node-name": "--node-name", "node-label": "--node-labels", "node-taint": "--node-taints",
        "node-ip": "--node-ip",
        "node-external-ip": "--node-external-ip", "container-runtime-endpoint": "--container-runtime-endpoint",
        "resolv-conf": "--kubelet-arg=resolv-conf", "cluster-dns": "--kubelet-arg=cluster-dns",
        "image-credential-provider-config": "--kubelet-arg=image-credential-provider-config",
        "image-credential-provider-bin-dir": "--kubelet-arg=image-credential-provider-bin-dir",
        "etcd-snapshot-retention": "--backup-retention", "etcd-snapshot-dir": "--backup-dir",
    ]

    private static let addressLists = ["node-ip", "node-external-ip", "cluster-dns"]

    /// The settings for k3s' switches, and for the items of `disable`.
    private static let switches: [String: (flag: String, text: String)] = [
        "disable-helm-controller": ("--helm-charts", "false"), "disable coredns": ("--skip-phases", "addon/coredns"),
        "disable local-storage": ("--local-volumes", "false"), "disable servicelb": ("--load-balancers", "false"),
    ]

    private static let metricsNote = "--metrics-address 0.0.0.0 exposes the metrics of all components"

    /// The keys that need no setting, each with the reason.
    private static let notes: [(keys: [String], text: String)] = [
        (["cluster-init"], "start this machine with `martlet init`"),
        (
            ["server", "token", "token-file", "agent-token", "agent-token-file"],
            "join with the command of \(command: .createToken())"
        ),
        (["data-dir"], "Martlet needs a directory of its own, which dataDirectory names"),
        (["write-kubeconfig", "write-kubeconfig-mode", "write-kubeconfig-group"], "the user of sudo gets a context"),
        (["etcd-snapshot-schedule-cron"], "backups.interval takes the time between two backups"),
        (["etcd-expose-metrics"], Self.metricsNote),
        (["default-local-storage-path"], "mount that disk at `volumes` in the data directory"),
        (["secrets-encryption"], "Secrets are always encrypted"),
        (["private-registry"], "copy that file to /etc/martlet/certs.d/registries.yaml"),
        (["embedded-registry"], "nodes share their images by default"),
        (["flannel-external-ip"], "WireGuard always uses the external addresses"),
        (["disable-cloud-controller", "disable runtimes"], "Martlet has no such part"),
        (["disable traefik"], "the built-in ingress steps aside for your own controller"),
        (["disable metrics-server"], "the built-in metrics step aside for your own server"),
        (["flannel-backend vxlan", "flannel-backend host-gw"], "routes are used on one link, and VXLAN beyond it"),
    ]

    private(set) var settings = NodeDocument()
    /// A sentence for each key that needs no setting.
    private(set) var notes: [String] = []
    /// The keys, and the components' flags, that have no counterpart.
    package private(set) var untranslated: [String] = []

    /// Reads `config.yaml` and then the files of `config.yaml.d`, in the given order.
    package init(paths: [String]) throws {
        let files = try paths.map { path in
            do {
                let document = try YAMLReader.value(Files.read(path, upTo: 1 << 20))
                guard let object = document.object else { throw BootstrapError(.badOption, "it is not a map of keys") }
                return object
            } catch {
                throw BootstrapError(.badOption, "\(path): \(error)")
            }
        }
        try self.init(files)
    }

    init(_ files: [JSONObject]) throws {
        var rest: [FormerCluster.Argument] = []
        let arguments = Self.arguments(in: files)
        for argument in arguments {
            let names = [argument.name, "\(argument.name) \(argument.value)"]
            if let flag = Self.flags[argument.name] {
                // Such a flag replaces its earlier values, so it gets all at once.
                let values =
                    Self.addressLists.contains(argument.name)
                    ? arguments.filter { $0.name == argument.name } : [argument]
                try self.settings.add(flag: flag, text: values.map(\.value).joined(separator: ","))
            } else if argument.value == "false" {
                self.notes.append("\(argument.name): it is switched off")
            } else if let (flag, text) = names.compactMap({ Self.switches[$0] }).first {
                try self.settings.add(flag: flag, text: text)
            } else if let (keys, text) = Self.notes.first(where: { $0.keys.contains(where: names.contains) }) {
                self.notes.append("\(names.first(where: keys.contains) ?? ""): \(text)")
            } else if Self.exposesMetrics(argument) {
                self.notes.append("\(argument.name) \(argument.value): \(Self.metricsNote)")
            } else if argument.name == "disable" || argument.name == "debug" {
                self.untranslated.append("k3s --\(names[1])")
            } else {
                rest.append(argument)
            }
        }
        let keys = Set(arguments.map(\.name))
        if keys.contains(where: { $0.hasPrefix("etcd-snapshot-") }), !keys.contains("etcd-snapshot-dir") {
            self.notes.append("no backups are made until you set backups.directory")
        }
        if arguments.contains(.init(name: "cluster-init", value: "true")) { self.settings[\.$role] = .controlPlane }
        let cluster = try FormerSettings(k3s: rest)
        var shared = cluster.settings
        // An agent gets the address ranges from its cluster, and k3s' defaults might contradict those.
        if files.contains(where: { $0["server"] != nil }) {
            if !rest.contains(where: { $0.name == "cluster-cidr" }) { shared[\.networking.$podCIDRs] = nil }
            if !rest.contains(where: { $0.name == "service-cidr" }) { shared[\.networking.$serviceCIDRs] = nil }
        }
        if let own = self.settings[\.$skipPhases] { shared[\.$skipPhases] = own.union(shared[\.$skipPhases] ?? []) }
        for (setting, entry) in shared.entries { self.settings.add(entry.value, to: setting, origin: entry.origin) }
        self.settings.otherProblems.add(shared.otherProblems)
        self.untranslated += cluster.dropped
        try self.settings.problems.check()
    }

    private static func exposesMetrics(_ argument: FormerCluster.Argument) -> Bool {
        let programs = ["kube-controller-manager-arg", "kube-scheduler-arg", "kube-proxy-arg"]
        return programs.contains(argument.name) && argument.value.cut(at: "=").head.hasSuffix("bind-address")
    }

    /// Returns one argument for each value. A later file replaces a key's values, unless it writes `KEY+`.
    private static func arguments(in files: [JSONObject]) -> [FormerCluster.Argument] {
        var arguments: [FormerCluster.Argument] = []
        for member in files.flatMap(\.members) {
            let name = member.key.hasSuffix("+") ? String(member.key.dropLast()) : member.key
            if name == member.key { arguments.removeAll { $0.name == name } }
            let texts = (member.value.array ?? [member.value]).filter { $0 != .null }.map { $0.string ?? $0.text }
            let values = name == "disable" ? texts.flatMap { $0.parts(",") } : texts
            arguments += values.map { FormerCluster.Argument(name: name, value: $0) }
        }
        return arguments
    }

    /// Martlet's configuration file, with a comment for each key that has no setting in it.
    package var text: String {
        let head = ["apiVersion: \(SettingsFile.apiVersion)", "kind: \(SettingsFile.kind)"]
        let comments = self.notes.distinct + self.untranslated.map { "NOT TRANSLATED: \($0)" }
        return (head + self.settings.yaml { _ in nil } + comments.map { "# \($0)" }).joined(separator: "\n")
    }
}
