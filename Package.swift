// swift-tools-version: 6.2
import PackageDescription

// Every Swift target is built under the same rules. The layers are those of the module map in Sources/README.md:
// an import only ever points to a lower layer, which Tests/TidyTests holds.
let strict: [SwiftSetting] = [
    .swiftLanguageMode(.v6),
    .enableUpcomingFeature("ExistentialAny"),
    .enableUpcomingFeature("InternalImportsByDefault"),
    .enableUpcomingFeature("MemberImportVisibility"),
    .enableUpcomingFeature("NonisolatedNonsendingByDefault"),
    .treatAllWarnings(as: .error),
    // Swift 6.3.1 drops stores to the result of an async function (findings/swift-async-result-stores-dropped.sh). This
    // keeps LLVM's dead store elimination within basic blocks. The Makefile gives it to the dependencies, too.
    // From tools version 6.2 on, a package with such flags can still be a dependency of others.
    .unsafeFlags(["-Xllvm", "-dse-memoryssa-otherbb-cost=1000"]),
    // Object files from before a change to LLVM's options would otherwise be kept.
    .unsafeFlags(["-Xfrontend", "-disable-incremental-llvm-codegen"], .when(configuration: .release)),
]

let nio = Target.Dependency.product(name: "NIOCore", package: "swift-nio")
let nioEmbedded = Target.Dependency.product(name: "NIOEmbedded", package: "swift-nio")
let nioPosix = Target.Dependency.product(name: "NIOPosix", package: "swift-nio")
let nioHTTP1 = Target.Dependency.product(name: "NIOHTTP1", package: "swift-nio")
let nioTLS = Target.Dependency.product(name: "NIOTLS", package: "swift-nio")
let nioSSL = Target.Dependency.product(name: "NIOSSL", package: "swift-nio-ssl")
let crypto = Target.Dependency.product(name: "Crypto", package: "swift-crypto")
let cryptoExtras = Target.Dependency.product(name: "CryptoExtras", package: "swift-crypto")
let asn1 = Target.Dependency.product(name: "SwiftASN1", package: "swift-asn1")
let x509 = Target.Dependency.product(name: "X509", package: "swift-certificates")
let jwt = Target.Dependency.product(name: "JWTKit", package: "jwt-kit")
let arguments = Target.Dependency.product(name: "ArgumentParser", package: "swift-argument-parser")
let logging = Target.Dependency.product(name: "Logging", package: "swift-log")
let lifecycle = Target.Dependency.product(name: "ServiceLifecycle", package: "swift-service-lifecycle")
let deque = Target.Dependency.product(name: "DequeModule", package: "swift-collections")
let hashTrees = Target.Dependency.product(name: "HashTreeCollections", package: "swift-collections")
let heap = Target.Dependency.product(name: "HeapModule", package: "swift-collections")

/// The folders of Sources/ that hold Swift libraries, from the ground up.
enum Layer: String {
    case values = "Values"
    case engines = "Engines"
    case drivers = "Drivers"
    case platform = "Platform"
    case components = "Components"
    case assembly = "Assembly"
}

func systemLibrary(_ name: String, pkgConfig: String, apt: String) -> Target {
    .systemLibrary(name: name, path: "Sources/C/\(name)", pkgConfig: pkgConfig, providers: [.apt([apt])])
}

/// The folders whose files are compiled into CEmbedded.
let embedded = ["Dashboard": ["Web"], "Ingress": ["Lua"]]

func library(_ layer: Layer, _ name: String, _ dependencies: [Target.Dependency] = []) -> Target {
    let size = SwiftSetting.unsafeFlags(["-Osize"], .when(configuration: .release))
    let settings = strict + (layer == .assembly || optimizedForSize.contains(name) ? [size] : [])
    let path = "Sources/\(layer.rawValue)/\(name)"
    let excluded = ["README.md"] + embedded[name, default: []]
    return .target(name: name, dependencies: dependencies, path: path, exclude: excluded, swiftSettings: settings)
}

/// Like the assembly, these spend their time waiting for the API server, the kernel or other programs. Less inlining
/// makes them smaller and quicker to build.
let optimizedForSize: Set<String> = [
    "Balancer", "CloudProvider", "Dashboard", "Identity", "Ingress", "Kubelet", "LocalVolumes", "Runtime", "Shim",
]

/// Several times quicker than the default linker, gold.
let linker = LinkerSetting.unsafeFlags(["-use-ld=lld"])

/// Nothing looks up our symbols at run time (8 MB of names), and packed relocations spare each start reading 5 MB.
let compact = ["-Xlinker", "--no-export-dynamic", "-Xlinker", "-zpack-relative-relocs"]

func program(_ name: String, _ dependencies: [Target.Dependency], releaseFlags: [String] = []) -> Target {
    .executableTarget(
        name: name,
        dependencies: dependencies,
        path: "Sources/Programs/\(name)",
        swiftSettings: strict,
        linkerSettings: [linker, .unsafeFlags(compact + releaseFlags, .when(configuration: .release))]
    )
}

func example(_ name: String, _ dependencies: [Target.Dependency], exclude: [String] = []) -> Target {
    .executableTarget(
        name: name,
        dependencies: dependencies,
        path: "Sources/Examples/\(name)",
        exclude: ["run.sh"] + exclude,
        packageAccess: false,
        swiftSettings: strict,
        linkerSettings: [linker]
    )
}

func tests(_ name: String, _ dependencies: [Target.Dependency], exclude: [String] = []) -> Target {
    .testTarget(
        name: name,
        dependencies: dependencies + ["CPlainRun", "TestPaths"],
        exclude: exclude,
        swiftSettings: strict,
        linkerSettings: [linker]
    )
}

let package = Package(
    name: "martlet",
    products: [
        .library(name: "KubernetesAPI", targets: ["KubernetesAPI"]),
        .library(name: "KubernetesClient", targets: ["KubernetesClient"]),
        .library(name: "ControllerRuntime", targets: ["ControllerRuntime"]),
        .library(name: "ControllerTesting", targets: ["ControllerTesting"]),
        .executable(name: "martlet", targets: ["martlet"]),
        .executable(name: "mctl", targets: ["mctl"]),
        .executable(name: "containerd-shim-martlet-v1", targets: ["containerd-shim-martlet-v1"]),
        .executable(name: "martlet-bench", targets: ["martlet-bench"]),
        .executable(name: "protoc-gen-martlet", targets: ["protoc-gen-martlet"]),
    ],
    dependencies: [
        .package(url: "https://github.com/apple/swift-nio.git", from: "2.101.0"),
        .package(url: "https://github.com/apple/swift-nio-ssl.git", from: "2.37.0"),
        .package(url: "https://github.com/apple/swift-crypto.git", from: "4.5.0"),
        .package(url: "https://github.com/apple/swift-asn1.git", from: "1.3.0"),
        .package(url: "https://github.com/apple/swift-certificates.git", from: "1.21.0"),
        .package(url: "https://github.com/vapor/jwt-kit.git", from: "5.7.0"),
        .package(url: "https://github.com/apple/swift-argument-parser.git", from: "1.8.0"),
        .package(url: "https://github.com/apple/swift-log.git", from: "1.16.0"),
        .package(url: "https://github.com/apple/swift-collections.git", from: "1.6.0"),
        .package(url: "https://github.com/swift-server/swift-service-lifecycle.git", from: "2.13.0"),
    ],
    targets: [
        // Layer 0: C
        systemLibrary("CNGHTTP2", pkgConfig: "libnghttp2", apt: "libnghttp2-dev"),
        systemLibrary("CProtobufC", pkgConfig: "libprotobuf-c", apt: "libprotobuf-c-dev"),
        systemLibrary("CLMDB", pkgConfig: "lmdb", apt: "liblmdb-dev"),
        systemLibrary("CArchive", pkgConfig: "libarchive", apt: "libarchive-dev"),
        systemLibrary("CZstd", pkgConfig: "libzstd", apt: "libzstd-dev"),
        systemLibrary("CZlib", pkgConfig: "zlib", apt: "zlib1g-dev"),
        systemLibrary("CYAML", pkgConfig: "yaml-0.1", apt: "libyaml-dev"),
        systemLibrary("CSystemd", pkgConfig: "libsystemd", apt: "libsystemd-dev"),
        systemLibrary("CCrypt", pkgConfig: "libcrypt", apt: "libcrypt-dev"),
        .target(
            name: "CDescriptors",
            dependencies: ["CProtobufC"],
            path: "Generated/Descriptors",
            publicHeadersPath: "."
        ),
        .target(
            name: "CMessages",
            dependencies: ["CProtobufC", "CDescriptors"],
            path: "Generated/Messages",
            publicHeadersPath: "include",
            cSettings: [.headerSearchPath(".")]
        ),
        .target(
            name: "CRPCMessages",
            dependencies: ["CMessages"],
            path: "Generated/RPCMessages",
            publicHeadersPath: "include",
            cSettings: [.headerSearchPath(".")]
        ),
        .target(name: "CLinux", path: "Sources/C/CLinux"),
        .target(name: "CCrash", path: "Sources/C/CCrash", linkerSettings: [.linkedLibrary("backtrace")]),
        .target(name: "CCommit", path: "Sources/C/CCommit"),
        .target(name: "CDeviceFilter", path: "Sources/C/CDeviceFilter"),
        .target(name: "CJail", path: "Sources/C/CJail"),
        .target(name: "CEmbedded", path: "Sources/C/CEmbedded"),
        .target(name: "CTOML", path: "Sources/C/CTOML", linkerSettings: [.linkedLibrary("tomlplusplus")]),
        // Layer 1: values
        library(.values, "Core", []),
        library(.values, "Documents", ["CYAML", "Core"]),
        library(.values, "Settings", ["Core", "Documents"]),
        library(.values, "CEL", ["Core"]),
        library(.values, "Wire", ["CProtobufC", "CMessages", "Core"]),
        library(.values, "RPCMessages", ["CRPCMessages", "Core", "Wire"]),
        library(.values, "KubernetesAPI", ["Core", "Documents", "Wire"]),
        library(.values, "APIRules", ["Core", "Documents", "CEL", "Wire", "KubernetesAPI"]),
        // Layer 2: engines
        library(.engines, "HTTP2", ["CNGHTTP2", "Core", nio]),
        library(.engines, "Streams", ["CZlib", "Core", nio, crypto]),
        library(.engines, "Raft", ["Core", deque]),
        library(.engines, "MVCC", ["Core", "RPCMessages", deque, heap]),
        library(.engines, "DNSMessages", ["Core"]),
        library(.engines, "VolumeCopies", ["Core"]),
        library(.engines, "Certificates", ["Core", asn1, crypto, cryptoExtras]),
        // Layer 3: drivers
        library(.drivers, "Linux", ["CLinux", "Core"]),
        library(.drivers, "Blocking", ["Core", "Linux"]),
        library(.drivers, "StateFiles", ["Core", "Linux", crypto]),
        library(.drivers, "Signals"),
        library(.drivers, "Logs", ["Core", "Linux", logging]),
        library(.drivers, "Systemd", ["CSystemd", "Core", "Linux"]),
        library(.drivers, "Jail", ["CJail", "Core", "Linux"]),
        library(.drivers, "Credentials", ["Core", "Documents", "Linux"]),
        library(.drivers, "Identity", ["Core", "Certificates", "Credentials", crypto, cryptoExtras, x509, jwt]),
        library(
            .drivers,
            "Transport",
            [
                "Core", "Certificates", "HTTP2", "Streams", "Linux", nio, nioPosix, nioHTTP1, nioTLS, nioSSL, "Logs",
                logging,
            ]
        ),
        library(.drivers, "RPC", ["Core", "RPCMessages", "Transport", nio, nioPosix, logging]),
        library(.drivers, "Archives", ["CArchive", "CZstd", "Core", "Linux", crypto]),
        library(.drivers, "Storage", ["CLMDB", "CLinux", "Core", "Raft", "MVCC"]),
        // Layer 4: platform
        library(
            .platform,
            "Store",
            [
                "CCrypt", "Core", "Documents", "RPCMessages", "Raft", "MVCC", "Linux", "Identity", "Transport", "RPC",
                "Storage", nio, crypto, jwt, "Logs", logging, deque,
            ]
        ),
        library(
            .platform,
            "KubernetesClient",
            [
                "Core", "KubernetesAPI", "Streams", "Linux", "Credentials", "Transport", nio, nioPosix, "Logs", logging,
                hashTrees, crypto,
            ]
        ),
        library(.platform, "ControllerRuntime", ["Core", "Linux", "Logs", "Transport", "KubernetesClient", lifecycle]),
        library(.platform, "ControllerTesting", ["Core", "Linux", "ControllerRuntime"]),
        library(
            .platform,
            "DelegatedAccess",
            ["Core", "Wire", "KubernetesAPI", "Identity", "Transport", "KubernetesClient", logging]
        ),
        library(.platform, "NodeTunnel", ["Core", "Linux", "Logs", "Transport", nio, nioPosix, logging]),
        // Layer 5: components
        library(
            .components,
            "APIServer",
            [
                "Core", "Documents", "CEL", "RPCMessages", "KubernetesAPI", "APIRules", "Streams", "Linux", "Identity",
                "Transport", "RPC", "Store", nio, crypto, cryptoExtras, "Logs", logging, deque, "Blocking",
                "NodeTunnel",
            ]
        ),
        library(
            .components,
            "Scheduler",
            [
                "Core", "Documents", "Wire", "KubernetesAPI", "APIRules", "Identity", "Transport", "KubernetesClient",
                nio, "Logs", logging, deque, heap,
            ]
        ),
        library(
            .components,
            "Controllers",
            [
                "Core", "Documents", "RPCMessages", "KubernetesAPI", "APIRules", "Identity", "Transport", "RPC",
                "KubernetesClient", "ControllerRuntime", "VolumeCopies", "Blocking", logging,
            ]
        ),
        library(
            .components,
            "Kubelet",
            [
                "Core", "Documents", "RPCMessages", "KubernetesAPI", "APIRules", "Linux", "Identity", "Transport",
                "RPC", "KubernetesClient", nio, nioPosix, "Logs", "Systemd", logging, "DelegatedAccess", "Blocking",
                "NodeTunnel", "VolumeCopies",
            ]
        ),
        library(
            .components,
            "Runtime",
            [
                "CLinux", "CTOML", "Core", "Documents", "RPCMessages", "Streams", "Linux", "Transport", "RPC",
                "Archives", nio, nioPosix, nioHTTP1, crypto, "Logs", "Systemd", logging, "CDeviceFilter", "Jail",
                "Blocking",
            ]
        ),
        library(
            .components,
            "HelmCharts",
            ["Core", "Documents", "KubernetesAPI", "Identity", "KubernetesClient", "ControllerRuntime"]
        ),
        library(.components, "Shim", ["Core", "RPCMessages", "Linux"]),
        library(
            .components,
            "Proxy",
            [
                "CLinux", "Core", "Documents", "Wire", "KubernetesAPI", "Linux", "Transport", "KubernetesClient",
                "Logs", logging,
            ]
        ),
        library(
            .components,
            "DNS",
            [
                "Core", "Wire", "KubernetesAPI", "DNSMessages", "Linux", "Transport", "KubernetesClient", nio, nioPosix,
                "Logs", "CEL", logging,
            ]
        ),
        library(
            .components,
            "Balancer",
            [
                "Core", "Documents", "Wire", "KubernetesAPI", "Linux", "KubernetesClient", "ControllerRuntime", "Logs",
                logging,
            ]
        ),
        library(
            .components,
            "CloudProvider",
            ["Core", "Documents", "RPCMessages", "KubernetesAPI", "Linux", "Transport", "RPC", logging]
        ),
        library(
            .components,
            "Ingress",
            [
                "Core", "Documents", "Wire", "KubernetesAPI", "Linux", "Identity", "Transport", "KubernetesClient",
                "ControllerRuntime", nio, nioPosix, "Logs", logging, "Jail", "CEmbedded",
            ]
        ),
        library(
            .components,
            "LocalVolumes",
            [
                "Core", "RPCMessages", "VolumeCopies", "Linux", "Blocking", "StateFiles", "Logs", "Archives",
                "Transport", "RPC", nio, nioPosix, logging,
            ]
        ),
        library(
            .components,
            "Dashboard",
            [
                "CEmbedded", "Core", "Documents", "Wire", "KubernetesAPI", "Linux", "Transport", "KubernetesClient",
                "Streams", "Logs", nio, crypto, logging,
            ]
        ),
        // Layer 6: assembly
        library(
            .assembly,
            "Reporting",
            ["Core", "Documents", "Settings", "KubernetesAPI", "Linux", "Logs", "Transport", logging]
        ),
        library(
            .assembly,
            "Supervision",
            [
                "CCrash", "Core", "Documents", "KubernetesAPI", "Linux", "Blocking", "StateFiles", "Signals", "Logs",
                "Systemd", "Identity", "Transport", "KubernetesClient", "DelegatedAccess", "Reporting", logging,
            ]
        ),
        library(
            .assembly,
            "DesiredObjects",
            [
                "Core", "Documents", "Wire", "KubernetesAPI", "Linux", "Blocking", "StateFiles", "Logs", "Identity",
                "KubernetesClient", "Kubelet", "Reporting", "Supervision", logging,
            ]
        ),
        library(
            .assembly,
            "NodeState",
            [
                "Core", "Documents", "Settings", "Linux", "Blocking", "StateFiles", "Logs", "Identity", "Reporting",
                "Supervision", logging,
            ]
        ),
        library(
            .assembly,
            "NodeConfiguration",
            [
                "Core", "Documents", "Settings", "KubernetesAPI", "Linux", "StateFiles", "Logs", "Systemd", "Identity",
                "Transport", "Store", "KubernetesClient", "APIServer", "Scheduler", "Controllers", "Kubelet", "Runtime",
                "Proxy", "Ingress", "Dashboard", "Reporting", "Supervision", "NodeState", logging,
            ]
        ),
        library(
            .assembly,
            "Node",
            [
                "Core", "Documents", "Settings", "KubernetesAPI", "DNSMessages", "VolumeCopies", "Linux", "Blocking",
                "StateFiles", "Logs", "Systemd", "Identity", "Transport", "RPC", "KubernetesClient",
                "ControllerRuntime", "NodeTunnel", "APIServer", "Scheduler", "Controllers", "Kubelet", "Runtime",
                "Proxy", "DNS", "LocalVolumes", "Ingress", "Balancer", "HelmCharts", "Reporting", "Supervision",
                "DesiredObjects", "NodeState", "NodeConfiguration", nio, logging,
            ]
        ),
        library(
            .assembly,
            "ClusterPKI",
            [
                "Core", "Documents", "Settings", "KubernetesAPI", "Linux", "StateFiles", "Identity", "Transport",
                "Store", "KubernetesClient", "APIServer", "Controllers", "Kubelet", "Reporting", "Supervision",
                "DesiredObjects", "NodeState", "NodeConfiguration", "Node", logging,
            ]
        ),
        library(
            .assembly,
            "HighAvailability",
            [
                "Core", "KubernetesAPI", "Linux", "Blocking", "StateFiles", "Logs", "Identity", "Transport", "Store",
                "KubernetesClient", "APIServer", "Reporting", "Supervision", "NodeState", "NodeConfiguration", "Node",
                "ClusterPKI", logging,
            ]
        ),
        library(
            .assembly,
            "Backup",
            [
                "Core", "Settings", "Linux", "Blocking", "StateFiles", "Logs", "Identity", "Archives", "Store",
                "APIServer", "LocalVolumes", "Reporting", "Supervision", "NodeState", "NodeConfiguration", "Node",
                "ClusterPKI", "HighAvailability", crypto, cryptoExtras, logging,
            ]
        ),
        library(
            .assembly,
            "NodeProcesses",
            [
                "CCrash", "Core", "Documents", "Settings", "KubernetesAPI", "Linux", "StateFiles", "Logs", "Systemd",
                "Jail", "Identity", "Transport", "Store", "KubernetesClient", "APIServer", "Scheduler", "Controllers",
                "Kubelet", "Dashboard", "Reporting", "Supervision", "DesiredObjects", "NodeState", "NodeConfiguration",
                "Node", "ClusterPKI", "HighAvailability", "Backup", logging,
            ]
        ),
        library(
            .assembly,
            "Lifecycle",
            [
                "Core", "Documents", "Settings", "KubernetesAPI", "VolumeCopies", "Linux", "Blocking", "StateFiles",
                "Logs", "Systemd", "Identity", "Transport", "RPC", "Archives", "Store", "KubernetesClient",
                "NodeTunnel", "Scheduler", "Controllers", "Kubelet", "Runtime", "Proxy", "LocalVolumes", "Reporting",
                "Supervision", "DesiredObjects", "NodeState", "NodeConfiguration", "Node", "ClusterPKI",
                "HighAvailability", "Backup", "NodeProcesses", nio, logging,
            ]
        ),
        library(
            .assembly,
            "Migration",
            [
                "Core", "Documents", "Settings", "KubernetesAPI", "Linux", "Identity", "Transport", "Archives", "Store",
                "KubernetesClient", "APIServer", "Kubelet", "Proxy", "Ingress", "Reporting", "Supervision",
                "DesiredObjects", "NodeState", "NodeConfiguration", "Node", "ClusterPKI", "HighAvailability",
                "NodeProcesses", "Lifecycle", crypto, logging,
            ]
        ),
        library(
            .assembly,
            "Upgrade",
            [
                "Core", "KubernetesAPI", "Linux", "Blocking", "Systemd", "Identity", "Transport", "KubernetesClient",
                "Runtime", "Reporting", "Supervision", "NodeState", "NodeConfiguration", "Node", "ClusterPKI",
                "HighAvailability", "Backup", "Lifecycle", nio, logging,
            ]
        ),
        library(
            .assembly,
            "Hosting",
            [
                "Core", "Settings", "Linux", "StateFiles", "Systemd", "Archives", "Runtime", "Reporting", "Supervision",
                "NodeState", "NodeConfiguration", "Node", "Lifecycle", "Upgrade", "Diagnostics", "Machines",
                "LocalClusters", logging,
            ]
        ),
        library(
            .assembly,
            "Diagnostics",
            [
                "Core", "Documents", "Settings", "KubernetesAPI", "DNSMessages", "VolumeCopies", "Linux", "Blocking",
                "StateFiles", "Signals", "Identity", "Transport", "RPC", "Archives", "Store", "KubernetesClient",
                "APIServer", "Controllers", "Runtime", "Proxy", "LocalVolumes", "Reporting", "Supervision",
                "DesiredObjects", "NodeState", "NodeConfiguration", "Node", "ClusterPKI", "HighAvailability",
                "Lifecycle", nio, logging,
            ]
        ),
        library(.assembly, "Machines", ["CCrash", "Core", "Linux", "Reporting", "Supervision"]),
        library(
            .assembly,
            "LocalClusters",
            [
                "CCrash", "Core", "Documents", "Settings", "KubernetesAPI", "Linux", "Blocking", "StateFiles", "Logs",
                "Systemd", "Identity", "Transport", "KubernetesClient", "APIServer", "Runtime", "Proxy", "Reporting",
                "Supervision", "NodeState", "NodeConfiguration", "Node", "ClusterPKI", "Backup", "Lifecycle", "Upgrade",
                "Diagnostics", "Machines", logging,
            ]
        ),
        library(
            .assembly,
            "Envtest",
            [
                "Core", "Documents", "KubernetesAPI", "Linux", "Identity", "KubernetesClient", "ControllerRuntime",
                "Scheduler", "Controllers", "Reporting", "Supervision", logging,
            ]
        ),
        library(
            .assembly,
            "MartletCommands",
            [
                "Core", "Documents", "Settings", "KubernetesAPI", "DNSMessages", "Linux", "Logs", "Systemd", "Identity",
                "Transport", "Store", "KubernetesClient", "APIServer", "Scheduler", "Controllers", "Kubelet", "Runtime",
                "Proxy", "DNS", "CloudProvider", "Reporting", "Supervision", "DesiredObjects", "NodeState",
                "NodeConfiguration", "Node", "ClusterPKI", "Backup", "Lifecycle", "Migration", "Upgrade", "Diagnostics",
                "Machines", "LocalClusters", "Hosting", "Envtest", arguments, logging,
            ]
        ),
        library(
            .assembly,
            "Benchmarks",
            [
                "Core", "Documents", "RPCMessages", "KubernetesAPI", "Linux", "Systemd", "Identity", "Transport", "RPC",
                "KubernetesClient", "Runtime", "Reporting", "Supervision", "NodeState", "NodeConfiguration", "Node",
                "ClusterPKI", "Lifecycle", "Diagnostics", nio, arguments, logging,
            ]
        ),
        library(
            .assembly,
            "ClientSession",
            ["Core", "Documents", "Wire", "KubernetesAPI", "APIRules", "Linux", "KubernetesClient", nio]
        ),
        library(
            .assembly,
            "History",
            ["Core", "Documents", "KubernetesAPI", "APIRules", "KubernetesClient", "ClientSession"]
        ),
        library(
            .assembly,
            "Why",
            [
                "Core", "Documents", "Wire", "KubernetesAPI", "APIRules", "KubernetesClient", "Ingress",
                "ClientSession", "History",
            ]
        ),
        library(
            .assembly,
            "CommandLineTool",
            [
                "Core", "Documents", "CEL", "Wire", "KubernetesAPI", "APIRules", "Linux", "Signals", "Identity",
                "Transport", "Archives", "KubernetesClient", "Dashboard", nio, arguments, logging,
                "Blocking", "ClientSession", "History", "Why",
            ]
        ),
        // Layer 7: programs
        program(
            "martlet",
            ["CCommit", "Jail", "Runtime", "Supervision", "Hosting", "MartletCommands", "CommandLineTool"]
        ),
        program("martlet-bench", ["Benchmarks", arguments]),
        example("LeaderElection", ["KubernetesClient", logging, lifecycle], exclude: ["reporter.yaml"]),
        example("WatchPods", ["KubernetesClient"]),
        example("WebsiteOperator", ["ControllerRuntime"], exclude: ["website.yaml"]),
        program("informer-bench", ["KubernetesClient"]),
        program("mctl", ["CommandLineTool"]),
        // There is one such process a pod. At a fixed address its 3 MB of tables need no relocation, so that they stay
        // shared between all of them, as do the libraries inside, which as shared objects would cost each 150 KiB.
        program("containerd-shim-martlet-v1", ["Shim"], releaseFlags: ["-static-executable"]),
        program("protoc-gen-martlet", ["CProtobufC", "CDescriptors", "Linux"]),
        // Tests
        .target(name: "CPlainRun", path: "Tests/CPlainRun"),
        .target(name: "TestPaths", path: "Tests/TestPaths", swiftSettings: strict),
        .target(
            name: "TestSupport",
            dependencies: ["Core", "Documents", "Wire", "KubernetesAPI", "APIRules", "Linux", "TestPaths"],
            path: "Tests/Testing",
            swiftSettings: strict
        ),
        .target(
            name: "TransportTestSupport",
            dependencies: ["Core", "Identity", "Transport", nio, nioPosix],
            path: "Tests/TransportTesting",
            swiftSettings: strict
        ),
        .target(
            name: "Fuzzing",
            dependencies: [
                "Core", "Documents", "CEL", "Wire", "KubernetesAPI", "APIRules", "HTTP2", "Streams", "DNSMessages",
                "RPC", "APIServer", "Linux", "Archives", "Runtime", nio,
            ],
            path: "Tests/Fuzzing",
            swiftSettings: strict
        ),
        tests("FuzzTests", ["Fuzzing"], exclude: ["Corpus"]),
        tests("CoreTests", ["Core", "TestSupport"]),
        tests("CELTests", ["Core", "CEL"]),
        tests("WireTests", ["Wire", "RPCMessages"]),
        tests(
            "KubernetesAPITests",
            ["Core", "Documents", "CEL", "Wire", "KubernetesAPI", "APIRules"],
            exclude: ["Devices/answers.jsonl"]
        ),
        tests(
            "HTTP2Tests",
            ["Core", "HTTP2", "TestSupport", "TransportTestSupport", nio],
            exclude: ["Transcripts"]
        ),
        tests("StreamsTests", ["Core", "Streams", "TestSupport", nio], exclude: ["Transcripts"]),
        tests("RaftTests", ["Core", "Raft", "TestSupport"], exclude: ["Transcripts"]),
        tests("MVCCTests", ["Core", "MVCC", "TestSupport"], exclude: ["Transcripts"]),
        tests("CertificatesTests", ["Certificates"], exclude: ["Oracle", "chains.jsonl.xz"]),
        tests("DNSMessagesTests", ["Core", "DNSMessages", "TestSupport"], exclude: ["Transcripts"]),
        tests("VolumeCopiesTests", ["VolumeCopies"]),
        tests("LinuxTests", ["CLinux", "Linux"]),
        tests("BlockingTests", ["Core", "Linux", "Blocking", "TestSupport"]),
        tests("StateFilesTests", ["Linux", "StateFiles"]),
        tests("LogsTests", ["Core", "Logs", logging]),
        tests("IdentityTests", ["Core", "Identity"]),
        tests(
            "TransportTests",
            [
                "Core", "HTTP2", "Streams", "Linux", "Identity", "Transport", "TestSupport", "TransportTestSupport",
                nio, nioEmbedded, logging,
            ]
        ),
        tests("RPCTests", ["Core", "Wire", "RPCMessages", "Transport", "RPC", "TestSupport", nio, nioPosix, logging]),
        tests("StorageTests", ["Core", "Raft", "MVCC", "Storage", "TestSupport"]),
        tests(
            "StoreTests",
            [
                "Core", "Documents", "Wire", "RPCMessages", "Raft", "MVCC", "Identity", "Transport", "RPC", "Store",
                "Storage", "TestSupport", "TransportTestSupport", nio, crypto, logging,
            ]
        ),
        tests(
            "StoreSimulationTests",
            ["Core", "Wire", "RPCMessages", "Raft", "MVCC", "Storage", "Store", "TestSupport", logging, heap]
        ),
        tests(
            "KubernetesClientTests",
            [
                "Core", "Documents", "Wire", "KubernetesAPI", "Identity", "Transport", "KubernetesClient",
                "Credentials", "Logs", "ControllerTesting", "TestSupport", nio, logging,
            ]
        ),
        tests(
            "APIServerTests",
            [
                "Core", "Documents", "Wire", "RPCMessages", "KubernetesAPI", "APIRules", "Streams", "Identity",
                "Transport", "RPC", "Store", "KubernetesClient", "APIServer", "TestSupport", "TransportTestSupport",
                nio, crypto, x509, logging,
            ],
            exclude: ["Parity/Transcripts", "WatchTranscripts"]
        ),
        tests(
            "SchedulerTests",
            [
                "Core", "Documents", "Wire", "KubernetesAPI", "APIRules", "Transport", "KubernetesClient", "Scheduler",
                "TestSupport", nio, logging,
            ],
            exclude: ["Transcripts", "Parity/answers.jsonl", "Parity/record.py"]
        ),
        tests(
            "ControllersTests",
            [
                "Core", "Documents", "Wire", "RPCMessages", "KubernetesAPI", "APIRules", "Identity", "Transport",
                "Store", "RPC", "KubernetesClient", "ControllerRuntime", "APIServer", "Scheduler", "Controllers",
                "TestSupport", "TransportTestSupport", nio, crypto, x509, logging,
            ]
        ),
        tests(
            "KubeletTests",
            [
                "Core", "Documents", "Wire", "RPCMessages", "KubernetesAPI", "Linux", "Identity", "Transport", "RPC",
                "Store", "KubernetesClient", "APIServer", "Controllers", "Kubelet", "TestSupport", "CSystemd",
                "Systemd", "TransportTestSupport", nio, logging,
            ],
            exclude: ["Transcripts"]
        ),
        tests(
            "RuntimeTests",
            [
                "Core", "Documents", "Wire", "RPCMessages", "KubernetesAPI", "Linux", "Identity", "Transport",
                "Runtime", "TestSupport", nio, nioPosix, logging,
            ]
        ),
        tests(
            "ControllerRuntimeTests",
            ["Linux", "ControllerRuntime", "ControllerTesting", "WebsiteOperator", "TestSupport", lifecycle]
        ),
        tests("BalancerTests", ["Core", "KubernetesAPI", "Balancer"]),
        tests("CloudProviderTests", ["Core", "Wire", "RPCMessages", "RPC", "CloudProvider"]),
        tests(
            "LocalVolumesTests",
            ["Core", "Wire", "RPCMessages", "Linux", "RPC", "VolumeCopies", "LocalVolumes", "TestSupport", logging]
        ),
        tests(
            "IngressTests",
            [
                "Core", "Documents", "Wire", "KubernetesAPI", "Linux", "Identity", "KubernetesClient", "Ingress",
                "TestSupport",
            ]
        ),
        tests(
            "DashboardTests",
            ["Core", "Documents", "KubernetesAPI", "Transport", "KubernetesClient", "Dashboard", nio, logging]
        ),
        tests("ShimTests", ["Linux", "Wire", "RPCMessages", "Shim"]),
        tests(
            "ProxyTests",
            [
                "Core", "Documents", "Wire", "KubernetesAPI", "Linux", "Transport", "KubernetesClient", "Proxy",
                "TestSupport", logging,
            ]
        ),
        tests(
            "DNSTests",
            [
                "Core", "Documents", "Wire", "KubernetesAPI", "DNSMessages", "Linux", "Transport", "DNS",
                "TestSupport", "TransportTestSupport", nio, logging,
            ]
        ),
        tests(
            "CommandLineToolTests",
            [
                "Core", "Documents", "Wire", "KubernetesAPI", "APIRules", "KubernetesClient", "ClientSession",
                "History", "Why", "CommandLineTool", nio, arguments,
            ]
        ),
        tests("TidyTests", [], exclude: ["counts.py"]),
        tests(
            "NodeTests",
            [
                "Core", "Documents", "Wire", "RPCMessages", "KubernetesAPI", "Linux", "Transport", "RPC", "Archives",
                "Identity", "Kubelet", "Runtime", "TestSupport", nio, logging,
            ]
        ),
        tests(
            "ClusterTests",
            [
                "Core", "Documents", "Settings", "Wire", "KubernetesAPI", "VolumeCopies", "Linux", "StateFiles",
                "Identity", "Transport", "Archives", "Store", "KubernetesClient", "APIServer", "Controllers", "Kubelet",
                "Runtime", "LocalVolumes", "Reporting", "Supervision", "DesiredObjects", "NodeState",
                "NodeConfiguration", "Node", "ClusterPKI", "HighAvailability", "Backup", "NodeProcesses", "Lifecycle",
                "Migration", "Upgrade", "Diagnostics", "Machines", "LocalClusters", "MartletCommands", "Benchmarks",
                "CommandLineTool", "TestSupport", nio, crypto, arguments, logging,
            ],
            exclude: [
                "Browser", "Configuration/released-flags.txt", "Functions", "README.md", "Transcripts",
                "shared-cluster.yaml",
            ]
        ),
    ],
    // Not gnu11, in which "linux", the name of fields of ours, is a macro.
    cLanguageStandard: .c11,
    // That of the precompiled headers (Makefile).
    cxxLanguageStandard: .cxx17
)

// libFuzzer brings a main function of its own, so that its program is there only for `make stress NAME=fuzz`.
if Context.environment["MARTLET_FUZZ"] != nil {
    package.products.append(.executable(name: "martlet-fuzz", targets: ["martlet-fuzz"]))
    package.targets.append(
        .executableTarget(
            name: "martlet-fuzz",
            dependencies: ["Fuzzing"],
            path: "Tests/FuzzDriver",
            swiftSettings: strict
        )
    )
}

// Whoever works on one component builds only its tests:
// MARTLET_TESTS=StoreTests,RaftTests swift test
if let wanted = Context.environment["MARTLET_TESTS"]?.split(separator: ",") {
    package.targets.removeAll { $0.type == .test && !wanted.contains(Substring($0.name)) }
}

// For its own entry point, SwiftPM searches an index of the tests for XCTest cases. There are none, and the index takes
// time and cannot be cached. Make's builds use Tests/Main instead. Other builds must not, because `swift test` would
// then run nothing (findings/swiftpm-xctmain-skips-swift-testing.sh).
if Context.environment["MARTLET_TOOLCHAIN"] != nil {
    package.targets.append(.testTarget(name: "Anchor", path: "Tests/Main/Anchor"))
}
