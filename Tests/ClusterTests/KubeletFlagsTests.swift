import ArgumentParser
import Documents
import Kubelet
import KubernetesAPI
import Linux
import Settings
import Testing

@testable import MartletCommands
@testable import NodeConfiguration
@testable import Reporting

/// What the kubelet's flags and its configuration file come to.
struct KubeletFlagsTests {
    /// As kubeadm writes it, with a few settings of an administrator.
    private static let file = """
        apiVersion: kubelet.config.k8s.io/v1beta1
        kind: KubeletConfiguration
        authentication:
          anonymous: {enabled: false}
          webhook: {cacheTTL: 0s, enabled: true}
        authorization:
          mode: Webhook
          webhook: {cacheAuthorizedTTL: 0s, cacheUnauthorizedTTL: 10s}
        cgroupDriver: systemd
        clusterDNS: [10.96.0.10, 10.96.0.11]
        clusterDomain: corp.example
        containerRuntimeEndpoint: ""
        cpuManagerReconcilePeriod: 0s
        crashLoopBackOff: {maxContainerRestartPeriod: 45s}
        evictionHard: {memory.available: 5%, "nodefs.available": 1Gi}
        evictionPressureTransitionPeriod: 0s
        failSwapOn: false
        featureGates: {HPAScaleToZero: false, Flying: true}
        fileCheckFrequency: 0s
        healthzPort: 0
        imageMaximumGCAge: 1h
        imageMinimumGCAge: 0s
        kernelMemcgNotification: true
        kubeReserved: {cpu: 500m, memory: 1Gi}
        logging: {flushFrequency: 0, options: {json: {infoBufferSize: "0"}}, verbosity: 0}
        maxPods: 0
        memorySwap: {}
        podPidsLimit: 4096
        registerWithTaints:
        - {key: dedicated, value: gpu, effect: NoSchedule}
        - {key: busy, effect: NoExecute}
        seccompDefault: true
        shutdownGracePeriodByPodPriority: [{priority: 1000, shutdownGracePeriodSeconds: 60}]
        staticPodPath: manifests
        resolvConf: /run/resolv.conf
        """

    private static func settings(_ arguments: [String], file: String? = nil) throws -> Kubelet.Configuration {
        let own = ["--kubeconfig", "/k", "--node-ip", "10.0.0.1"] + arguments
        let flags = try KubeletCommand.parse(own).flags.document
        let read = try file.map {
            try StandaloneKubelet.read(Array($0.utf8), from: "/etc/kubelet/config", flags: flags)
        }
        return try (read?.document ?? flags).checked().kubelet.configuration()
    }

    @Test func withoutItsGateMemoryQoSIsRefusedButForTheFormerDefault() throws {
        func settings(_ line: String, isOn: Bool) throws -> Kubelet.Configuration {
            let file = "apiVersion: kubelet.config.k8s.io/v1beta1\nkind: KubeletConfiguration\n\(line)"
            return try Self.settings(["--feature-gates", "MemoryQoS=\(isOn)"], file: file)
        }
        for line in ["memoryThrottlingFactor: 0.8", "memoryReservationPolicy: TieredReservation"] {
            _ = try settings(line, isOn: true)
            #expect(throws: (any Error).self) { try settings(line, isOn: false) }
        }
        #expect(try settings("memoryThrottlingFactor: 0.9", isOn: false).memoryThrottlingFactor == nil)
    }

    @Test func givenDiskThresholdsAreOfTheWholeDisk() throws {
        #expect(try Self.settings([]).imageCapacityMax == 200 << 30)
        #expect(try Self.settings(["--image-gc-high-threshold", "85"]).imageCapacityMax == nil)
        #expect(try Self.settings(["--eviction-hard", "nodefs.available<10%"]).imageCapacityMax == nil)
    }

    @Test func zeroAndAHundredPercentSwitchAThresholdOff() throws {
        let flag = "nodefs.available<0%,imagefs.available<100%,memory.available<1Mi"
        #expect(try Self.settings(["--eviction-hard", flag]).evictionThresholds.map(\.signal) == [.memoryAvailable])
    }

    @Test func theFileSaysWhatFlagsSay() throws {
        let configuration = try Self.settings([], file: Self.file)
        #expect(configuration.cgroupDriver == .systemd)
        #expect(configuration.clusterDNS == ["10.96.0.10", "10.96.0.11"])
        #expect(configuration.clusterDomain == "corp.example")
        #expect(configuration.runtimeSocketPath == "/run/martlet/runtime.sock")
        #expect(configuration.evictionThresholds.count == 2)
        #expect(configuration.evictionPressureTransitionPeriod == .seconds(300))
        #expect(configuration.imageAgeMax == .seconds(3600))
        #expect(configuration.healthzPort == nil)
        #expect(configuration.kubeReserved.mapValues(\.description) == ["cpu": "500m", "memory": "1Gi"])
        #expect(configuration.maxPods == 110)
        #expect(!configuration.features.has(.hpaScaleToZero))
        #expect(configuration.filtersAllCalls)
        #expect(configuration.crashBackOffMax == .seconds(45))
        #expect(throws: (any Error).self) { try Self.settings(["--max-container-restart-period=301s"]) }
        #expect(configuration.podProcessesMax == 4096)
        #expect(
            configuration.nodeTaints.map { "\($0.key)=\($0.value):\($0.effect)" } == [
                "dedicated=gpu:NoSchedule", "busy=:NoExecute",
            ]
        )
        #expect(configuration.shutdownPeriods == [ShutdownPeriod(priority: 1000, duration: .seconds(60))])
        #expect(configuration.podManifestPath == "/etc/kubelet/manifests")
        #expect(configuration.resolvConfPath == "/run/resolv.conf")
        #expect(configuration.access.deniedLifetime == .seconds(10))
        #expect(configuration.access.allowedLifetime == .seconds(300))
    }

    @Test func isolationAndMergedThresholdsAreTaken() throws {
        let file = """
            apiVersion: kubelet.config.k8s.io/v1beta1
            kind: KubeletConfiguration
            imagePullCredentialsVerificationPolicy: NeverVerifyAllowlistedImages
            preloadedImagesVerificationAllowlist: [busybox, "host:5000/*"]
            userNamespaces: {idsPerPod: 131072}
            evictionHard: {memory.available: 1Gi}
            mergeDefaultEvictionSettings: true
            """
        let configuration = try Self.settings([], file: file)
        #expect(configuration.imageVerification == .unlisted && configuration.userIDsPerPod == 131_072)
        #expect(configuration.unverifiedImages == ["busybox", "host:5000/*"])
        #expect(configuration.evictionThresholds.count == EvictionThreshold.defaults.count)
        #expect(configuration.evictionThresholds != EvictionThreshold.defaults)
        let isUnified = try CgroupLayout.current().isUnified
        #expect(((try? Self.settings([], file: file + "\nfailCgroupV1: true")) != nil) == isUnified)
    }

    @Test func flagsWin() throws {
        let flags = ["--cgroup-driver", "cgroupfs", "--pod-max-pids=10", "--max-pods=5", "--healthz-port=10248"]
        let configuration = try Self.settings(flags, file: Self.file)
        #expect(configuration.cgroupDriver == .cgroupfs)
        #expect(configuration.podProcessesMax == 10)
        #expect(configuration.maxPods == 5)
        #expect(configuration.healthzPort == 10_248)
        #expect(configuration.clusterDomain == "corp.example")
    }

    @Test func whatHasNoEffectIsNamed() throws {
        let read = try StandaloneKubelet.read(Array(Self.file.utf8), from: "config", flags: SettingsDocument())
        #expect(read.ignored == ["featureGates.Flying", "kernelMemcgNotification"])
        for file in ["{kind: KubeletConfiguration, apiVersion: v1}", Self.file + "\ncontainerLogMaxFiles: many"] {
            #expect(throws: BootstrapError.self) { try Self.settings([], file: file) }
        }
    }

    @Test func aBooleanFlagAloneMeansTrue() throws {
        #expect(try Self.settings(["--rotate-server-certificates", "--max-pods", "3"]).requestsServerCertificate)
    }

    @Test(arguments: [
        ["--node-labels", "node-role.kubernetes.io/control-plane="], ["--node-labels", "a"],
        ["--node-labels", "a=b c"], ["--register-with-taints", "a=b"], ["--register-with-taints", "a:Never"],
        ["--register-with-taints", "a b:NoExecute"], ["--cgroup-driver", "docker"],
        ["--enforce-node-allocatable", "pods,system-reserved"], ["--enforce-node-allocatable", "pods,none"],
        ["--enforce-node-allocatable", "pods", "--cgroups-per-qos", "false"], ["--healthz-port", "70000"],
        ["--max-pods", "-1"], ["--container-log-max-files", "1"], ["--user-namespaces-ids-per-pod", "70000"],
        ["--user-namespaces-ids-per-pod", "2147483648"], ["--image-pull-credentials-verification-policy", "Some"],
        ["--preloaded-images-verification-allowlist", "busybox"],
        [
            "--image-pull-credentials-verification-policy=NeverVerifyAllowlistedImages",
            "--preloaded-images-verification-allowlist=busybox:1",
        ],
    ]) func whatCannotBeIsRefused(_ arguments: [String]) {
        #expect(throws: (any Error).self) { try Self.settings(arguments) }
    }

    @Test func labelsAndReservationsAreTaken() throws {
        let configuration = try Self.settings([
            "--node-labels", "a=b,node.kubernetes.io/kind=x,kubelet.kubernetes.io/y=", "--register-node=false",
            "--enforce-node-allocatable", "pods,kube-reserved,system-reserved-compressible",
            "--kube-reserved-cgroup", "/kube", "--system-reserved-cgroup", "/system.slice", "--cgroup-root", "/nodes",
        ])
        #expect(configuration.nodeLabels == ["a": "b", "node.kubernetes.io/kind": "x", "kubelet.kubernetes.io/y": ""])
        #expect(!configuration.registersNode)
        #expect(configuration.nodeEnforcement == [.pods, .kubeReserved, .systemReservedCompressible])
        #expect(configuration.cgroupRoot == "/nodes")
        #expect(try Self.settings(["--enforce-node-allocatable", "none"]).nodeEnforcement.isEmpty)
    }
}
