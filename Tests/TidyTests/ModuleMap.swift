/// The layers of the module map, from the ground up. An import only ever points to a lower layer, or, inside
/// layers 1 to 4 and 6, to the left; components never import each other.
enum ModuleMap {
    struct Place: Equatable {
        var layer: Int
        var column: Int
    }

    /// The folder of each layer in `Sources/`.
    static let folders = ["C", "Values", "Engines", "Drivers", "Platform", "Components", "Assembly", "Programs"]

    static let layers: [[String]] = [
        [
            "CNGHTTP2", "CProtobufC", "CLMDB", "CArchive", "CZstd", "CCrypt", "CZlib", "CYAML", "CMessages",
            "CRPCMessages",
            "CLinux", "CTOML",
            "CDeviceFilter", "CJail",
            "CCommit", "CCrash", "CSystemd", "CEmbedded",
        ],
        ["Core", "Documents", "Settings", "CEL", "Wire", "RPCMessages", "KubernetesAPI", "APIRules"],
        ["HTTP2", "Streams", "Raft", "MVCC", "DNSMessages", "Certificates", "VolumeCopies"],
        [
            "Linux", "Blocking", "StateFiles", "Signals", "Logs", "Systemd", "Jail", "Credentials", "Identity",
            "Transport", "RPC", "Archives", "Storage",
        ],
        ["Store", "KubernetesClient", "ControllerRuntime", "ControllerTesting", "DelegatedAccess", "NodeTunnel"],
        [
            "APIServer", "Scheduler", "Controllers", "Kubelet", "Runtime", "Shim", "Proxy", "DNS", "LocalVolumes",
            "Ingress", "CloudProvider", "Balancer", "Dashboard", "HelmCharts",
        ],
        [
            "Reporting", "Supervision", "DesiredObjects", "NodeState", "NodeConfiguration", "Node", "ClusterPKI",
            "HighAvailability", "Backup", "NodeProcesses", "Lifecycle", "Migration", "Upgrade", "Diagnostics",
            "Machines", "LocalClusters", "Hosting", "Envtest", "MartletCommands", "Benchmarks", "ClientSession",
            "History", "Why", "CommandLineTool",
        ],
        ["martlet", "mctl", "containerd-shim-martlet-v1", "martlet-bench", "informer-bench", "protoc-gen-martlet"],
    ]

    /// The targets of `mctl`.
    static let client = ["ClientSession", "History", "Why", "CommandLineTool"]

    /// The targets that a target must not depend on, even indirectly, although they lie below it. `LibraryTests` has
    /// those of the library products.
    static let independence: [String: Set<String>] = [
        "Store": ["KubernetesAPI", "APIRules"],
        "Runtime": ["KubernetesAPI", "APIRules"],
        "Shim": ["Systemd"],
        "Proxy": ["APIRules"],
        "DNS": ["APIRules"],
        "Reporting": Set(Self.layers[5]),
        "Supervision": Set(Self.layers[5]),
        "NodeState": Set(Self.layers[5]),
        "Benchmarks": ["MartletCommands"],
        "CommandLineTool": ["Supervision"],
        "martlet": ["Benchmarks"],
    ]

    static let places: [String: Place] = {
        var places: [String: Place] = [:]
        for (layer, targets) in Self.layers.enumerated() {
            for (column, target) in targets.enumerated() {
                places[target] = Place(layer: layer, column: column)
            }
        }
        return places
    }()

    /// Says why `target` may not import `module`; nil when it may.
    static func violation(importing module: String, in target: String) -> String? {
        guard let here = Self.places[target] else { return "\(target) is not in the module map" }
        if let violation = Self.violation(importingForeign: module, in: target, layer: here.layer) { return violation }
        guard let there = Self.places[module] else { return nil }
        if there.layer < here.layer { return nil }
        if there.layer == here.layer, [1, 2, 3, 4, 6].contains(here.layer), there.column < here.column { return nil }
        return "\(target) (layer \(here.layer)) imports \(module) (layer \(there.layer))"
    }

    /// Nobody imports Foundation beyond its essentials: the rest brings 40 MB of ICU. Of NIO, layers 1 and 2 import
    /// only `ByteBuffer`'s module, and the shim nothing.
    private static func violation(importingForeign module: String, in target: String, layer: Int) -> String? {
        let isPure = (1...2).contains(layer)
        if module.contains("Foundation"), module != "FoundationEssentials" {
            return "\(target) imports \(module)"
        }
        if module.hasPrefix("NIO"), target == "Shim" || (isPure && module != "NIOCore") {
            return "\(target) imports \(module)"
        }
        return nil
    }
}
