import ArgumentParser
import Documents
import Foundation
import KubernetesAPI
import Linux
import Settings
import TestPaths
import Testing
import Wire

@testable import MartletCommands
@testable import NodeConfiguration

/// The configuration file, the command line, and the rule by which they are merged.
struct SettingTests {
    private static let head = "apiVersion: martlet.io/v1\nkind: ClusterConfiguration\n"

    private static func read(_ files: String...) throws -> NodeDocument {
        var settings = NodeDocument()
        for text in files {
            settings.merge(try SettingsFile.document(Array((Self.head + text).utf8), from: "/etc/a.yaml"))
        }
        return settings
    }

    /// The message with which a start would be refused.
    private static func errorText(of settings: NodeDocument) -> String {
        var record = NodeRecord(settings: settings)
        record.settings[\.$dataDirectory] = "/nonexistent"
        record.settings[\.node.$ips] = IPAddress("192.0.2.1").map { [$0] }
        do {
            return try ClusterOptions(record).componentProblems().message ?? ""
        } catch {
            return "\(error)"
        }
    }

    @Test func everyFlagOfTheComponentsIsReachableOrKnownAsManaged() {
        let helps: [NodeSettings.Component: String] = [
            .apiServer: APIServerCommand.helpMessage(), .kubelet: KubeletCommand.helpMessage(),
            .controllerManager: ControllerManagerCommand.helpMessage(),
        ]
        for (component, help) in helps {
            let names = help.matches(of: /\n  (?:-., )?--([a-z][a-z0-9-]+)/).map { String($0.1) }
            let missing = names.filter { name in
                var settings = NodeDocument()
                settings.add("\(name)=true", of: component, directory: "/")
                return settings.otherProblems.message?.contains("is not a flag") == true
                    && !name.hasPrefix("requestheader-")
                    && !["help", "version", "verbose", "config", "data-dir"].contains(name)
                    && !["controllers", "simulated-nodes"].contains(name)
            }
            #expect(names.count > 10 && missing.isEmpty, "\(component): \(missing)")
        }
    }

    @Test(arguments: [
        ("192.0.2.1", true), ("0.0.0.0", true), ("127.0.0.1", false), ("fe80::1", false), ("example.com", false),
    ])
    func anAdvertisedAddressMustSuitAnEndpoint(address: String, isAccepted: Bool) {
        let command = try? APIServerCommand.parse(["--data-dir", "/nonexistent", "--advertise-address", address])
        #expect((command != nil) == isAccepted)
    }

    @Test func theHelpHasAHeadingForEachSection() {
        let help = UpCommand.helpMessage()
        #expect(help.contains("\nINGRESS:\n  --ingress <true|false>") && help.contains("\nLOAD BALANCERS:\n"))
    }

    /// Saved settings, backups and other nodes name a setting by its flag, so none may ever go.
    @Test func theFlagsOfEarlierVersionsAreStillKnown() throws {
        let path = Repository.root.appending(path: "Tests/ClusterTests/Configuration/released-flags.txt")
        let pairs = try String(contentsOf: path, encoding: .utf8).parts("\n").map { $0.cut(at: " ") }
        #expect(pairs.count > 150)
        for (key, flag) in pairs { #expect(NodeSettings.schema.setting(flag: flag ?? "")?.key == key) }
    }

    @Test func theReferenceInTheGuideIsCurrentAndComplete() throws {
        #expect(NodeSettings.schema.settings.filter(\.help.isEmpty).map(\.key) == [])
        let path = Repository.root.appending(path: "Sources/Guide.docc/ConfigurationReference.md")
        let isCurrent = try String(contentsOf: path, encoding: .utf8) == SettingsFile.referencePage
        #expect(isCurrent, "write the output of `martlet config explain --markdown` to that page")
        let pods = try JSONValue(parsing: SettingsFile.jsonSchema)["properties"]?["kubelet"]?["properties"]?["maxPods"]
        #expect(pods?["type"] == ["integer", "null"] && pods?["default"] == 110 && pods?["minimum"] == 0)
    }

    @Test func keysBecomeFlagsAndTheOtherWayRound() throws {
        let settings = try Self.read(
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
              evictionSoft: {memory.available: 7%}
              rotateCertificates: true
              shutdownGracePeriodByPodPriority: [{priority: 10, shutdownGracePeriodSeconds: 5}]
            """
        )
        #expect(
            settings.flags == [
                "--feature-gates": "ImageVolume=true", "--node-labels": "zone=a", "--node-taints": "gpu:NoSchedule",
                "--kube-apiserver-arg=oidc-ca-file": "/etc/oidc.crt", "--audit-log-path": "/dev/null",
                "--kube-apiserver-arg=oidc-required-claim": "a=b,c=d", "--cluster-domain": "corp.example",
                "--kube-controller-manager-arg=node-eviction-rate": "0.5", "--kubelet-arg=eviction-hard": "",
                "--kubelet-arg=eviction-soft": "memory.available<7%",
                "--kubelet-arg=shutdown-grace-period-by-pod-priority": "10=5s",
            ]
        )
        #expect(settings.problems.message == nil)
        #expect(NodeRecord(text: NodeRecord(settings: settings).text).settings == settings)
        #expect(try NodeFlags.parse(settings.arguments).document == settings)
        #expect(try Self.read(settings.yaml { _ in "saved" }.joined(separator: "\n")) == settings)
    }

    @Test func aNodeIsFoundAlthoughThisVersionRefusesOneOfItsSettings() throws {
        let directory = NSTemporaryDirectory() + UUID().uuidString
        try Files.makeDirectories(directory)
        defer { try? Files.removeTree(directory) }
        let flags = ["--data-dir": directory, "--state-dir": "/run/other", "--kubelet-arg=address": "localhost"]
        try DirectoryMarker(wasMade: true, record: NodeRecord(flags: flags)).write(in: directory)
        #expect(InstalledNode.locate(in: directory)?.stateDirectory == "/run/other")
    }

    @Test func emptyItemsAndMapsSetNothing() throws {
        let file = try Self.read("featureGates: {}\nnode: {labels: {}}\napiServer: {extraSANs: [a, '']}")
        let saved = NodeRecord(text: "--apiserver-cert-extra-sans=,a,\n").settings
        #expect(file.problems.message == nil)
        #expect(file == saved)
    }

    /// The version before an upgrade has saved these spellings, and must be able to read them again.
    @Test(arguments: [
        ("--skip-phases=addon", "addon/coredns,addon/kube-proxy"), ("--ignore-preflight-errors=Swap", "swap"),
        ("--audit-log-path=", "/dev/null"),
        ("--feature-gates=HPAScaleToZero=true", "HPAScaleToZero=true"),
    ])
    func equalValuesAreSavedAlike(line: String, saved: String) throws {
        let document = try NodeDocument(arguments: line)
        #expect(document.problems.message == nil)
        #expect(Array(document.flags.values) == [saved])
    }

    @Test func aStringIsToldFromWhatItSpells() throws {
        let problems = try Self.read("ingress: {enabled: 'false'}\nnode: {ips: 192.0.2.1}").problems.texts
        #expect(problems.contains { $0.hasSuffix("ingress.enabled false is a string: remove the quotes") })
        #expect(problems.contains { $0.hasSuffix(#"node.ips 192.0.2.1 is a string: write ["192.0.2.1"]"#) })
    }

    @Test func aLaterFileHidesNoMistake() throws {
        let settings = try Self.read("kubelet: {maxPods: x}", "kubelet: {maxPods: 3}")
        #expect(settings.problems.message?.hasSuffix("kubelet.maxPods x is not an integer") == true)
    }

    @Test func aValueMayHoldAComma() throws {
        let claims = ["org=Acme, Inc.", "team=a"]
        let settings = try Self.read(#"apiServer: {oidc: {requiredClaims: ["org=Acme, Inc.", team=a]}}"#)
        let given = try NodeFlags.parse(claims.map { "--kube-apiserver-arg=oidc-required-claim=\($0)" }).document
        let saved = NodeRecord(text: NodeRecord(settings: settings).text).settings
        for document in [settings, given, saved, try NodeFlags.parse(saved.arguments).document] {
            #expect(document[\.apiServer.oidc.$requiredClaims] == claims)
        }
    }

    @Test func aLaterFileReplacesOrClearsAKey() throws {
        let settings = try Self.read(
            "node: {name: a, labels: {zone: a}}\nstore: {port: 1}",
            "node: {name: b, labels: null}"
        )
        #expect(settings.flags == ["--node-name": "b", "--store-port": "1"])
        #expect(
            try Self.read("store: {port: 1, etcd: {caFile: /a}}", "store: {etcd: null}").flags == ["--store-port": "1"]
        )
    }

    @Test func allMistakesInAFileAreReportedWithTheirLines() throws {
        let settings = try Self.read(
            """
            kubelet:
              maxPod: 3
              imageGCLowThresholdPercent: 90
            store:
              port: many
            networking:
              podCIDRs: [10.96.0.0/16]
            """
        )
        #expect(
            Self.errorText(of: settings) == """
                the settings have 4 problems:
                  - /etc/a.yaml:4: kubelet.maxPod is not a key that Martlet supports; \
                the nearest known one is kubelet.maxPods
                  - /etc/a.yaml:5: kubelet.imageGCLowThresholdPercent 90 must be below \
                kubelet.imageGCHighThresholdPercent 85
                  - /etc/a.yaml:7: store.port many is not an integer
                  - /etc/a.yaml:9: networking.podCIDRs 10.96.0.0/16 overlaps \
                networking.serviceCIDRs 10.96.0.0/12: use 10.196.0.0/16 for the latter
                """
        )
    }

    @Test(arguments: [
        ("apiserver: {port: 1}", "the nearest known one is apiServer"),
        ("store: [1]", "store [1] is not a map"),
        ("role: master", "role master is not one of single, controlPlane, worker"),
        ("node: {labels: {a: 'b,c=d'}}", "is not a set of labels"),
        ("node: {labels: {a: true}}", "node.labels a=true is not a string: put it in quotes"),
        ("node: {taints: [{key: a, efect: NoSchedule}]}", "may have only the strings key, value and effect"),
        (#"node: {name: "a\nb"}"#, "several lines"),
        ("kubelet: {tlsCertFile: /a}", "kubelet.tlsCertFile /a cannot be set"),
        ("kubelet: {clusterDomain: a}\nnetworking: {dnsDomain: b}", "contradicts /etc/a.yaml:3, which has a"),
        ("kubelet: {allowedUnsafeSysctls: [vm.swappiness]}", "not known to be namespaced"),
        ("kubelet: {allowedUnsafeSysctls: ['net.core.a,net.core.b']}", "make two items of it"),
        ("apiServer: {admission: {disable: [PodSecurty]}}", "unknown plugin; did you mean PodSecurity?"),
        ("apiServer: {audit: {policyFile: /dev/null}}", "not of kind Policy"),
        ("backups: {directory: 's3://bucket'}", "is a URL"),
        ("ingress: {httpsPort: 6443}", "ingress.httpsPort 6443 is also apiServer.port"),
        ("runtime: {handlers: {gVisor: runsc}}", "no RuntimeClass can name"),
        ("scheduler: {configFile: missing.yaml}", "scheduler.configFile /etc/missing.yaml does not exist"),
    ])
    func aMistakeInTheFileIsNamed(yaml: String, message: String) throws {
        let errorText = Self.errorText(of: try Self.read(yaml))
        #expect(errorText.contains(message), "\(errorText)")
    }

    @Test func theCommandLineSaysWhichSettingsItNames() throws {
        let given = try NodeDocument(
            arguments:
                "--pod-network-cidr 10.0.0.0/16 --ingress=true --feature-gates AllBeta=true "
                + "--feature-gates AllAlpha=true "
                + "--kubelet-arg max-pods=9 --kubelet-arg=--node-labels=a=b --backup-dir saved --network-encryption"
        )
        #expect(
            given.flags == [
                "--pod-cidr": "10.0.0.0/16", "--ingress": "true", "--feature-gates": "AllAlpha=true,AllBeta=true",
                "--kubelet-arg=max-pods": "9", "--node-labels": "a=b", "--backup-dir": Files.absolute("saved"),
                "--network-backend": "wireguard",
            ]
        )
        #expect(
            try NodeDocument(arguments: "--node-labels a=1 --node-labels b=2").flags == ["--node-labels": "a=1,b=2"]
        )
    }

    /// Each row has the value that is saved, that the file had and has, and that a flag gives, and then the result.
    @Test(arguments: [
        "- - - - -", "a - - - a", "- - a - a", "a a a - a", "a a b - b", "a a - - -", "a a a b b", "b a a - b",
        "b a c - c", "b a - - b", "b - a - a", "- a a - a", "a a b c c",
    ])
    func theLatestChangeWins(row: String) {
        let values = row.components(separatedBy: " ").map { NodeDocument(saved: $0 == "-" ? [:] : ["--node-name": $0]) }
        let merged = ClusterConfiguration.merge(
            saved: values[0],
            applied: values[1],
            file: values[2],
            commandLine: values[3],
            keeping: []
        )
        #expect(merged.settings == values[4])
        #expect(merged.changed.isEmpty == (values[1] == values[2] && values[3].isEmpty))
    }

    @Test(arguments: [
        ("--network-backend vxlan", "use `martlet init`"), ("--control-plane-vip 192.0.2.9", "use `martlet init`"),
        ("--etcd-cafile /a", "needs --etcd-servers with https"), ("--etcd-servers a:1", "is not a URL"),
        ("--etcd-servers http://a:1 --quota-backend-bytes 99999999", "is for the built-in store"),
        ("--container-runtime-endpoint /a --oci-runtime crun", "is for the built-in runtime"),
        ("--oci-runtime bin/crun", "an absolute path"), ("--oci-runtime /usr/bin/containerd", "not an OCI runtime"),
        ("--pod-cidr 10.244.0.0/11", "did you mean 10.224.0.0/11?"),
        ("--kubelet-arg max-pods=-1", "must be at least 0"), ("--node-taints a:Never", "must end in one of"),
        ("--kube-apiserver-arg authorization-mode=RBAC", "must include Node and RBAC"),
        ("--kube-apiserver-arg max-requests-inflight=\(Int.max)", "is not from 0 to 2147483647"),
        ("--pod-cidr 10.96.0.0/16", "overlaps --service-cidr"), ("--nodes-cidr 10.1.0.0/24", "needs --nodes"),
        ("--publish 80", "needs --nodes"), ("--nodes 2 --publish-address localhost", "is not an IP address"),
        ("--kubelet-arg cpu-manager-policy=static", "needs reserved CPUs"),
        ("--kubelet-arg system-reserved=memory=1Pi", "take 1Pi of memory"),
        ("--audit-log-path /etc/passwd/audit.log", "no file can be written there"),
        ("--kubelet-arg reserved-cpus=4000", "this machine has only the CPUs"),
        ("--proxy-healthz-port 10249", "the proxy's other endpoint"), ("--proxy-metrics-port 80", "of the ingress"),
        ("--proxy-metrics-port 99 --skip-phases addon/kube-proxy", "without the service proxy"),
        ("--metrics-address all", "is not an IP address"),
        ("--audit-log-path /etc", "no file can be written there"),
        ("--election-timeout 400", "at least 5 times"), ("--election-timeout 50001", "is not from 1 to 50000"),
        ("--heartbeat-interval \(Int.max)", "at least 5 times"),
        ("--election-timeout 900", "is for a cluster of several machines"),
        ("--etcd-servers http://a:1 --election-timeout 900", "is for the built-in store"),
        ("--kube-apiserver-arg oidc-client-id=a", "needs --oidc-issuer-url"),
        ("--kube-controller-manager-arg node-monitor-period=soon", "is not a duration"),
        ("--kubelet-arg maxpods=9", "the nearest known one is max-pods"), ("--pod-cidr=", "--pod-cidr is empty"),
        ("--kubelet-arg eviction-hard=memory.available", "is not a map"),
        ("--kubelet-arg eviction-hard=disk<1", "unknown signal disk"),
        ("--kubelet-arg eviction-hard=memory.available<101%", "from 0% to 100%"),
        ("--kubelet-arg eviction-soft=pid.available<10", "needs a time above zero in --eviction-soft-grace-period"),
        ("--kubelet-arg shutdown-grace-period-by-pod-priority=0=1s,0=2s", "names a priority twice"),
        ("--kubelet-arg shutdown-grace-period-by-pod-priority=0=soon", "a priority and a duration"),
        ("--kubelet-arg shutdown-grace-period-critical-pods=3m", "must not be longer than"),
        ("--kubelet-arg shutdown-grace-period=5ms", "zero or at least 1s"),
        ("--network-encryption --network-backend vxlan", "cannot be encrypted"),
    ])
    func aSettingThatCannotWorkIsRefused(line: String, message: String) throws {
        let errorText = Self.errorText(of: try NodeDocument(arguments: line))
        #expect(errorText.contains(message), "\(errorText)")
    }

    @Test func theProxysPortsFollowTheKubeletsUnlessTheyAreSet() throws {
        func ports(_ line: String) throws -> [UInt16?] {
            let ports = try ClusterOptions(arguments: "--data-dir /nonexistent " + line).proxyPorts
            return [ports.health, ports.metrics]
        }
        #expect(try ports("--proxy-metrics-port 0") == [10256, nil])
        #expect(try ports("--kubelet-port 11250 --proxy-metrics-port 11249") == [nil, 11249])
    }

    @Test func optionsRecordTheSettingsThatLeadToThem() throws {
        let line = "--ingress-http-port 81 --volume-snapshots true --load-balancer-pool 192.0.2.8/29 --nodes 2"
        let options = try ClusterOptions(arguments: "--data-dir /nonexistent " + line)
        let again = try ClusterOptions(NodeRecord(text: options.record.text))
        #expect(again.record == options.record)
        #expect(again.ingress.httpPort == 81 && again.volumes.snapshots && again.loadBalancers.pool != nil)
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
            try SavedSettings(dataDirectory: directory).write(
                NodeRecord(flags: [
                    "--role": "controlPlane", "--node-ip": "192.0.2.1", "--control-plane-endpoint": saved,
                ])
            )
            let arguments = ["--data-dir", directory, "--state-dir", "/nonexistent", "--secure-port", "7443"]
            #expect(try NodeFlags.parse(arguments).configuration().options().endpoint?.description == expected)
        }
    }

    @Test func changedMarksReplaceTheFormerOnesAndLeaveOthers() throws {
        func marked(_ node: CoreV1.Node, _ labels: String, _ taints: String) throws -> CoreV1.Node {
            let marks = try NodeMarks(labels: .init(flagText: labels), taints: .init(flagText: taints))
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
            file.settings.flags == [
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
        #expect(file.settings.flags == ["--etcd-servers": "http://a:2379"])
        #expect(file.ignored.count == 2 && file.refused.isEmpty)
    }
}
