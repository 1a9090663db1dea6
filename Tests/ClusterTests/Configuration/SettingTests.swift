import ArgumentParser
import Documents
import Foundation
import KubernetesAPI
import TestPaths
import Testing
import Wire

@testable import Cluster
@testable import MartletCommands

/// The configuration file, the command line, and the rule by which they are merged.
struct SettingTests {
    private static let head = "apiVersion: martlet.io/v1\nkind: ClusterConfiguration\n"

    private static func flags(_ files: String...) throws -> [String: String] {
        var file = SettingsFile()
        for text in files {
            try file.add(
                Array((text.hasPrefix("api") && text.contains("\nkind") ? text : Self.head + text).utf8),
                from: "/etc/a.yaml"
            )
        }
        return file.flags
    }

    private static func given(_ line: String) throws -> [String: String] {
        try CommandLineSettings(line.components(separatedBy: " "), directory: "/home").flags
    }

    /// A flag that is no setting would be accepted and ignored.
    @Test func everyFlagOfANodeIsASetting() {
        let help = NodeFlags.helpMessage(includeHidden: true) + LocalCluster.Flags.helpMessage()
        let flags = Set(help.matches(of: /--[a-z][a-z-]+/).map { String($0.output) })
        let others = ["--audit-log-format", "--network-encryption", "--config", "--help"]
        let known = Setting.all.filter { $0.component == nil }.map(\.flag) + Setting.Component.allCases.map(\.rawValue)
        #expect(flags.subtracting(others + ClusterFlags.aliases.keys) == Set(known).subtracting(["--role"]))
    }

    @Test func everyFlagOfTheComponentsIsReachableOrKnownAsManaged() {
        let helps: [Setting.Component: String] = [
            .apiServer: APIServerCommand.helpMessage(), .kubelet: KubeletCommand.helpMessage(),
            .controllerManager: ControllerManagerCommand.helpMessage(),
        ]
        for (component, help) in helps {
            let names = help.matches(of: /\n  (?:-., )?--([a-z][a-z0-9-]+)/).map { String($0.1) }
            let missing = names.filter { name in
                let flag = component.flag(name)
                return Setting.byFlag[Setting.equivalents[flag] ?? flag] == nil && Setting.constants[flag] == nil
                    && !Setting.managed.contains(flag) && !name.hasPrefix("requestheader-")
                    && !["help", "version", "verbose", "config", "data-dir"].contains(name)
            }
            #expect(names.count > 10 && missing.isEmpty, "\(component): \(missing)")
        }
    }

    @Test func theReferenceInTheGuideIsCurrentAndComplete() throws {
        let reference = try SettingsReference()
        #expect(reference.entries.filter(\.help.isEmpty).map(\.setting.path).isEmpty)
        let root = Repository.root
        let page = try String(
            contentsOf: root.appending(path: "Sources/Guide.docc/ConfigurationReference.md"),
            encoding: .utf8
        )
        let isCurrent = page == reference.markdown
        #expect(isCurrent, "write the output of `martlet config explain --markdown` to that page")
        let pods = reference.schema["properties"]?["kubelet"]?["properties"]?["maxPods"]
        #expect(pods?["type"] == "integer" && pods?["default"] == 110)
    }

    @Test func keysBecomeFlagsAndTheOtherWayRound() throws {
        let flags = try Self.flags(
            """
            featureGates: {ImageVolume: true}
            node: {labels: {zone: a}, taints: [{key: gpu, effect: NoSchedule}]}
            apiServer: {oidc: {caFile: oidc.crt, requiredClaims: [a=b, c=d]}, audit: {logPath: ""}}
            controllers: {nodeEvictionRate: 0.5}
            kubelet:
              apiVersion: kubelet.config.k8s.io/v1beta1
              kind: KubeletConfiguration
              clusterDomain: corp.example
              evictionHard: {}
              rotateCertificates: true
              shutdownGracePeriodByPodPriority: [{priority: 10, shutdownGracePeriodSeconds: 5}]
            """
        )
        #expect(
            flags == [
                "--feature-gates": "ImageVolume=true", "--node-labels": "zone=a", "--node-taints": "gpu:NoSchedule",
                "--kube-apiserver-arg=oidc-ca-file": "/etc/oidc.crt", "--audit-log-path": "/dev/null",
                "--kube-apiserver-arg=oidc-required-claim": "a=b,c=d", "--cluster-domain": "corp.example",
                "--kube-controller-manager-arg=node-eviction-rate": "0.5", "--kubelet-arg=eviction-hard": "",
                "--kubelet-arg=shutdown-grace-period-by-pod-priority": "10=5s",
            ]
        )
        #expect(SavedFlags.flags(in: SavedFlags.text(flags)) == flags)
        #expect(try Self.flags(NodeSettings.yaml(flags) { _ in "saved" }.joined(separator: "\n")) == flags)
    }

    @Test func aLaterFileReplacesOrClearsAKey() throws {
        let flags = try Self.flags(
            "node: {name: a, labels: {zone: a}}\nstore: {port: 1}",
            "node: {name: b, labels: null}"
        )
        #expect(flags == ["--node-name": "b", "--store-port": "1"])
        #expect(try Self.flags("store: {port: 1, etcd: {caFile: /a}}", "store: {etcd: null}") == ["--store-port": "1"])
    }

    @Test(arguments: [
        (
            "kubelet: {maxPod: 0}",
            "kubelet.maxPod is not a key that Martlet supports; the nearest known one is kubelet.maxPods"
        ),
        ("apiserver: {port: 1}", "the nearest known one is apiServer"),
        ("store: {port: many}", #"store.port must be an integer, not "many""#),
        ("store: [1]", "store must be a map"),
        ("role: master", "role must be one of single, controlPlane, worker"),
        ("node: {labels: {a: 'b,c=d'}}", "node.labels must be a map of strings"),
        ("node: {taints: [{key: a, efect: NoSchedule}]}", "node.taints must be a list of {key, value, effect}"),
        (#"node: {name: "a\nb"}"#, "several lines"),
        ("kubelet: {tlsCertFile: /a}", "kubelet.tlsCertFile: tls-cert-file cannot be set"),
        ("kubelet: {clusterDomain: a}\nnetworking: {dnsDomain: b}", "another key sets --cluster-domain to a"),
        ("apiVersion: martlet.io/v2\nkind: ClusterConfiguration", "`apiVersion: martlet.io/v1`"),
    ])
    func aMistakeInTheFileIsNamed(yaml: String, message: String) {
        let error = #expect(throws: BootstrapError.self) { try Self.flags(yaml) }
        #expect(error?.message.contains(message) == true, "\(String(describing: error))")
    }

    @Test func theCommandLineSaysWhichSettingsItNames() throws {
        #expect(
            try Self.given(
                "--detach --pod-network-cidr 10.0.0.0/16 --ingress=true --feature-gates A=true --feature-gates B=true "
                    + "--kubelet-arg max-pods=9 --kubelet-arg=--node-labels=a=b --backup-dir saved --network-encryption"
            ) == [
                "--pod-cidr": "10.0.0.0/16", "--ingress": "true", "--feature-gates": "A=true,B=true",
                "--kubelet-arg=max-pods": "9", "--node-labels": "a=b", "--backup-dir": "/home/saved",
                "--network-backend": "wireguard",
            ]
        )
        #expect(try Self.given("--node-labels a=1 --node-labels b=2") == ["--node-labels": "a=1,b=2"])
        let error = #expect(throws: BootstrapError.self) { try Self.given("--kubelet-arg maxpods=9") }
        #expect(error?.message.hasSuffix("the nearest known one is max-pods") == true)
    }

    /// Each row has the value that is saved, that the file had and has, and that a flag gives, and then the result.
    @Test(arguments: [
        "- - - - -", "a - - - a", "- - a - a", "a a a - a", "a a b - b", "a a - - -", "a a a b b", "b a a - b",
        "b a c - c", "b a - - b", "b - a - a", "- a a - a", "a a b c c",
    ])
    func theLatestChangeWins(row: String) {
        let values = row.components(separatedBy: " ").map { $0 == "-" ? [:] : ["--node-name": $0] }
        let merged = ClusterConfiguration.merge(
            saved: values[0],
            applied: values[1],
            file: values[2],
            commandLine: values[3],
            keeping: []
        )
        #expect(merged.flags == values[4])
        #expect(merged.changed.isEmpty == (values[1] == values[2] && values[3].isEmpty))
    }

    @Test(arguments: [
        ("--network-backend vxlan", "use `martlet init`"), ("--control-plane-vip 192.0.2.9", "use `martlet init`"),
        ("--etcd-cafile /a", "need --etcd-servers with https"), ("--etcd-servers a:1", "is not a URL"),
        ("--etcd-servers http://a:1 --quota-backend-bytes 99999999", "is for the built-in store"),
        ("--container-runtime-endpoint /a --oci-runtime crun", "are for the built-in runtime"),
        ("--oci-runtime bin/crun", "an absolute path"), ("--oci-runtime /usr/bin/containerd", "not an OCI runtime"),
        ("--pod-cidr 10.244.0.0/11", "did you mean 10.224.0.0/11?"),
        ("--kubelet-arg max-pods=-1", "must not be negative"), ("--node-taints a:Never", "must end in one of"),
        ("--kube-apiserver-arg authorization-mode=RBAC", "must include Node and RBAC"),
        ("--kube-apiserver-arg max-requests-inflight=\(Int.max)", "is too large"),
        ("--pod-cidr 10.96.0.0/16", "overlaps --service-cidr"), ("--nodes-cidr 10.1.0.0/24", "needs --nodes"),
        ("--publish 80", "needs --nodes"), ("--nodes 2 --publish-address localhost", "is no IP address"),
        ("--kubelet-arg cpu-manager-policy=static", "needs reserved CPUs"),
        ("--kubelet-arg system-reserved=memory=1Pi", "take 1Pi of memory"),
        ("--audit-log-path /etc/passwd/audit.log", "no file can be written there"),
        ("--kubelet-arg reserved-cpus=4000", "this machine has only the CPUs"),
        ("--proxy-healthz-port 10249", "the proxy's other endpoint"), ("--proxy-metrics-port 80", "of the ingress"),
        ("--proxy-metrics-port 99 --skip-phases addon/kube-proxy", "without the service proxy"),
        ("--metrics-address all", "is not an IP address"),
        ("--audit-log-path /etc", "no file can be written there"),
        ("--election-timeout 400", "at least as 5 times"), ("--election-timeout 50001", "is above 50000"),
        ("--heartbeat-interval \(Int.max)", "at least as 5 times"),
        ("--election-timeout 900", "is for a cluster of several machines"),
        ("--etcd-servers http://a:1 --election-timeout 900", "are for the built-in store"),
        ("--kube-apiserver-arg oidc-client-id=a", "--oidc-issuer-url is missing"),
        ("--kube-controller-manager-arg node-monitor-period=soon", "must be a duration"),
    ])
    func aSettingThatCannotWorkIsRefused(line: String, message: String) {
        let error = #expect(throws: BootstrapError.self) {
            try ClusterOptions(flags: Self.given("--data-dir /nonexistent --node-ip 192.0.2.1 " + line))
                .checkComponents()
        }
        #expect(error?.message.contains(message) == true, "\(String(describing: error))")
    }

    @Test func theProxysPortsFollowTheKubeletsUnlessTheyAreSet() throws {
        func ports(_ line: String) throws -> [UInt16?] {
            let ports = try ClusterOptions(flags: Self.given("--data-dir /nonexistent " + line)).proxyPorts
            return [ports.health, ports.metrics]
        }
        #expect(try ports("--proxy-metrics-port 0") == [10256, nil])
        #expect(try ports("--kubelet-port 11250 --proxy-metrics-port 11249") == [nil, 11249])
    }

    @Test func addOnsRecordTheFlagsThatLeadToThem() throws {
        let line = "--ingress-http-port 81 --volume-snapshots true --load-balancer-pool 192.0.2.8/29 --dns-port 54"
        let options = try ClusterOptions(flags: Self.given("--data-dir /nonexistent " + line))
        #expect(options.addOns != AddOns())
        #expect(try ClusterOptions(flags: options.flags).addOns == options.addOns)
        let recorded = options.addOns.all.flatMap(\.flags.keys)
        #expect(recorded.sorted() == AddOns.settings.map(\.flag).sorted())
    }

    @Test func stopAndResetRefuseTheFlagsThatTheyWouldIgnore() {
        #expect(throws: (any Error).self) { try StopCommand.parse(["--dns-port", "54"]) }
        #expect(throws: (any Error).self) { try ResetCommand.parse(["--node-name", "a"]) }
    }

    @Test func anEndpointThatWasNeverSetFollowsThePort() throws {
        let directory = FileManager.default.temporaryDirectory.appending(path: "settings-\(UUID().uuidString)").path
        try FileManager.default.createDirectory(atPath: directory, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(atPath: directory) }
        for (saved, expected) in [("192.0.2.1:6443", "192.0.2.1:7443"), ("api.example:6443", "api.example:6443")] {
            try SavedFlags(dataDirectory: directory).write([
                "--node-ip": "192.0.2.1", "--control-plane-endpoint": saved,
            ])
            let arguments = ["--data-dir", directory, "--state-dir", "/nonexistent", "--secure-port", "7443"]
            #expect(try ClusterConfiguration(arguments: arguments).options().endpoint?.description == expected)
        }
    }

    @Test func changedMarksReplaceTheFormerOnesAndLeaveOthers() throws {
        func marked(_ node: CoreV1.Node, _ labels: String, _ taints: String) throws -> CoreV1.Node {
            let marks = try NodeMarks(labelText: labels, taintText: taints)
            return marks.tainting(marks.labelling(node))
        }
        var node = try marked(CoreV1.Node(), "a=1,b=1", "x:NoSchedule,y=1:NoExecute")
        node.metadata.labels["own"] = "1"
        node.spec.taints.removeFirst()
        #expect(try marked(node, "a=1,b=1", "x:NoSchedule,y=1:NoExecute") == node)
        node = try marked(node, "b=2", "y=2:NoExecute")
        #expect(
            node.metadata.labels["a"] == nil && node.metadata.labels["b"] == "2" && node.metadata.labels["own"] == "1"
        )
        #expect(node.spec.taints.map { "\($0.key)=\($0.value)" } == ["y=2"])
        #expect(try marked(node, "", "").metadata.annotations.isEmpty)
    }

    @Test func kubeadmsSettingsAreAppliedOrRefused() throws {
        let yaml = """
            apiVersion: kubeadm.k8s.io/v1beta4
            kind: InitConfiguration
            nodeRegistration:
              taints: [{key: dedicated, value: infra, effect: NoSchedule}]
              kubeletExtraArgs: [{name: node-labels, value: zone=a}, {name: event-qps, value: "5"}]
            ---
            apiVersion: kubeadm.k8s.io/v1beta4
            kind: ClusterConfiguration
            certificatesDir: /srv/pki
            etcd: {external: {endpoints: ["http://127.0.0.1:12379"]}}
            apiServer:
              extraArgs: [{name: anonymous-auth, value: "false"}, {name: tls-min-version, value: VersionTLS13}]
              extraVolumes: [{name: a, hostPath: /etc/a, mountPath: /etc/a}]
            ---
            apiVersion: kubelet.config.k8s.io/v1beta1
            kind: KubeletConfiguration
            maxPods: 200
            readOnlyPort: 0
            enableDebuggingHandlers: false
            """
        let file = try KubeadmConfiguration(yaml: Array(yaml.utf8), for: .initialization)
        #expect(
            file.flags == [
                "--node-taints": "dedicated=infra:NoSchedule", "--node-labels": "zone=a",
                "--etcd-servers": "http://127.0.0.1:12379", "--kube-apiserver-arg=anonymous-auth": "false",
                "--kubelet-arg=max-pods": "200",
            ]
        )
        #expect(file.ignored == ["InitConfiguration.nodeRegistration.kubeletExtraArgs.event-qps"])
        #expect(
            Set(file.refused.map { $0.prefix { !": ".contains($0) } }) == [
                "ClusterConfiguration.certificatesDir", "ClusterConfiguration.apiServer.extraArgs.tls-min-version",
                "KubeletConfiguration.enableDebuggingHandlers",
            ]
        )
    }

    @Test func fieldsForKubeadmsOwnChecksAreIgnored() throws {
        let yaml = """
            apiVersion: kubeadm.k8s.io/v1beta4
            kind: ClusterConfiguration
            etcd: {external: {endpoints: ["http://a:2379"], httpEndpoints: ["http://a:2382"]}}
            featureGates: {NodeLocalCRISocket: true}
            """
        let file = try KubeadmConfiguration(yaml: Array(yaml.utf8), for: .initialization)
        #expect(file.flags == ["--etcd-servers": "http://a:2379"])
        #expect(file.ignored.count == 2 && file.refused.isEmpty)
    }
}
