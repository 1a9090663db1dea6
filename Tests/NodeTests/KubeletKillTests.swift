import Core
import Identity
import Linux
import RPC
import RPCMessages
import TestSupport
import Testing
import Wire

/// The kubelet as a process of its own, ended by SIGKILL at many moments of a pod's life. There is no API server: what
/// it finds at its next start is the runtime's and its own directories alone.
@Suite(.isolatedRoot, .serialized, .enabled("needs the martlet program beside the tests") { MartletProcess.isPossible })
struct KubeletKillTests {
    private static let manifest = """
        apiVersion: v1
        kind: Pod
        metadata: {name: web}
        spec:
          terminationGracePeriodSeconds: 1
          volumes: [{name: v, emptyDir: {}}, {name: m, emptyDir: {medium: Memory}}]
          initContainers:
          - {name: first, image: "busybox:test", command: [sh, -c, "echo x >> /v/begun"], volumeMounts: &mounts [
              {name: v, mountPath: /v}, {name: m, mountPath: /m}]}
          containers:
          - {name: c, image: "busybox:test", command: [sh, -c, "sleep 1000"], volumeMounts: *mounts}
        """

    @Test(arguments: LongTests.cases([130, 340, 30, 230, 450], few: 2))
    func thePodIsThereOnceWhereverTheKubeletWasKilled(_ milliseconds: Int) async throws {
        try await RuntimeFixture.withBusybox { runtime in
            let manifests = runtime.scratch + "/manifests"
            let delay = Duration.milliseconds(milliseconds)
            try Files.makeDirectories(manifests)
            try Files.write(Array(Self.manifest.utf8), to: manifests + "/web.yaml")
            var kubelet = try MartletProcess.kubelet(runtime, manifests: manifests)
            try await ContinuousClock().sleep(for: delay)
            try kubelet.kill()

            kubelet = try MartletProcess.kubelet(runtime, manifests: manifests)
            try await eventually("the container runs") { try await runtime.running().count == 1 }
            let running = try await runtime.running()
            #expect(try await runtime.sandboxes().filter { $0.state == .sandboxReady }.count == 1)
            // Its end, too, is gone through by two kubelets.
            try Files.remove(manifests + "/web.yaml")
            try kubelet.kill()
            kubelet = try MartletProcess.kubelet(runtime, manifests: manifests)
            try await ContinuousClock().sleep(for: delay)
            try kubelet.kill()

            kubelet = try MartletProcess.kubelet(runtime, manifests: manifests)
            try await eventually("the pod is gone") { try await runtime.sandboxes().isEmpty }
            let pods = runtime.scratch + "/kubelet/pods"
            try await eventually("its volumes are gone") { try Files.names(in: pods).isEmpty }
            #expect(running.count == 1)
            try kubelet.kill()
            let mounts = try LinuxSystemCalls().mountTable().entries(below: runtime.scratch).map(\.target)
            #expect(mounts.isEmpty)
        }
    }

    /// The key is written first. So a kill leaves it alone, or beside the certificate that was to be renewed.
    @Test(arguments: [false, true]) func aKillBetweenKeyAndCertificateDoesNoHarm(isRenewal: Bool) async throws {
        try await RuntimeFixture.withBusybox { runtime in
            let manifests = runtime.scratch + "/manifests"
            let pki = runtime.scratch + "/kubelet/pki"
            for directory in [manifests, pki] { try Files.makeDirectories(directory) }
            try Files.write(Array(Self.manifest.utf8), to: manifests + "/web.yaml")
            let now = SystemWallClock().now()
            let pair = KeyPair(
                certificatePEM: try CertificateAuthority(commonName: "former", now: now).certificatePEM,
                privateKeyPEM: try CertificateAuthority(commonName: "next", now: now).privateKeyPEM
            )
            try pair.write(certificatePath: pki + "/kubelet.crt", keyPath: pki + "/kubelet.key")
            if !isRenewal { try Files.remove(pki + "/kubelet.crt") }

            let kubelet = try MartletProcess.kubelet(runtime, manifests: manifests)
            try await eventually("the container runs") { try await runtime.running().count == 1 }
            let saved = try KeyPair.read(certificatePath: pki + "/kubelet.crt", keyPath: pki + "/kubelet.key")
            #expect(saved?.certificate != nil)
            try Files.remove(manifests + "/web.yaml")
            try await eventually("the pod is gone") { try Files.names(in: runtime.scratch + "/kubelet/pods").isEmpty }
            try kubelet.kill()
        }
    }
}

extension RuntimeFixture {
    fileprivate func sandboxes() async throws -> [CRI.PodSandbox] {
        try await self.client.call(CRI.RuntimeService.listPodSandbox, CRI.ListPodSandboxRequest()).items
    }

    fileprivate func running() async throws -> [CRI.Container] {
        try await self.client.call(CRI.RuntimeService.listContainers, CRI.ListContainersRequest()).containers
            .filter { $0.state == .containerRunning && $0.metadata.name == "c" }
    }
}
