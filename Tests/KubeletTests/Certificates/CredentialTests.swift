import Core
import Foundation
import Identity
import KubernetesAPI
import KubernetesClient
import Linux
import TestSupport
import Testing
import Transport
import Wire

@testable import Kubelet

/// How a new node gets its credentials and keeps them, at a real API server.
@Suite(.serialized) struct CredentialTests {
    private func options(_ server: SigningServer) throws -> KubeletCredentials.Options {
        let bootstrap = "\(server.scratch)/bootstrap.conf"
        try server.writeBootstrapKubeconfig(to: bootstrap)
        var options = KubeletCredentials.Options(
            kubeconfigPath: "\(server.scratch)/kubelet.conf",
            certificateDirectory: "\(server.scratch)/pki"
        )
        options.bootstrapKubeconfigPath = bootstrap
        options.rotates = true
        return options
    }

    private func credentials(
        _ options: KubeletCredentials.Options,
        _ server: SigningServer
    ) async throws -> KubeletCredentials {
        try await KubeletCredentials(options, nodeName: "n1", logger: SigningServer.logger)
    }

    private func requests(_ server: SigningServer) async throws -> [CertificatesV1.CertificateSigningRequest] {
        try await server.client.list(CertificatesV1.CertificateSigningRequest.self).items
    }

    @Test func aTokenBecomesANode() async throws {
        try await SigningServer.run { server in
            let options = try self.options(server)
            let node = CoreV1.Node { $0.metadata.name = "n1" }
            let first = try await self.credentials(options, server)
            // The Node authorizer and NodeRestriction let only the node itself do that.
            try await first.client.create(node)
            await #expect(throws: StatusError.self) {
                try await first.client.create(CoreV1.Node { $0.metadata.name = "n2" })
            }
            let asked = try await self.requests(server)
            #expect(asked.count == 1)
            #expect(asked.first?.metadata.name.hasPrefix("node-csr-") == true)
            #expect(asked.first?.spec.username == "system:bootstrap:abcdef")
            #expect(asked.first?.spec.signerName == "kubernetes.io/kube-apiserver-client-kubelet")
            #expect(try Files.names(in: options.certificateDirectory).count == 2)
            let config = try Kubeconfig(path: options.kubeconfigPath)
            #expect(
                config.users["default-auth"]?.clientCertificatePath?.hasSuffix("kubelet-client-current.pem") == true
            )
            // A restart asks for nothing.
            let second = try await self.credentials(options, server)
            #expect(try await second.client.get(CoreV1.Node.self, name: "n1").metadata.name == "n1")
            #expect(try await self.requests(server).count == 1)
        }
    }

    @Test func anUnansweredRequestIsGoneOnWith() async throws {
        try await SigningServer.run { server in
            let options = try self.options(server)
            let binding = try await server.client.get(RBACV1.ClusterRoleBinding.self, name: "approve")
            try await server.client.delete(RBACV1.ClusterRoleBinding.self, name: "approve")
            let waiting = Task { try await self.credentials(options, server) }
            try await eventually("the kubelet must ask") { try await self.requests(server).count == 1 }
            waiting.cancel()
            _ = try? await waiting.value
            let again = Task { try await self.credentials(options, server) }
            var renewed = binding
            renewed.metadata.resourceVersion = ""
            renewed.metadata.uid = ""
            try await server.client.create(renewed)
            // The controller looks again only when the request changes.
            try await eventually("the request must be touched") {
                var request = try #require(try await self.requests(server).first)
                request.metadata.labels["again"] = "true"
                return (try? await server.client.update(request)) != nil
            }
            _ = try await again.value
            #expect(try await self.requests(server).count == 1)
            #expect(!Files.exists("\(options.certificateDirectory)/kubelet-client.key.tmp"))
        }
    }

    @Test func rotationLosesNoConnection() async throws {
        try await SigningServer.run { server in
            let options = try self.options(server)
            let credentials = try await self.credentials(options, server)
            let manager = try #require(credentials.manager)
            let before = try #require(manager.current)
            try await credentials.client.create(CoreV1.Node { $0.metadata.name = "n1" })
            let watch = WatchOptions(fieldSelector: "metadata.name=n1")
            var events = try await credentials.client.watch(CoreV1.Node.self, watch).makeAsyncIterator()
            _ = try await events.next()
            try await manager.rotate()
            let after = try #require(manager.current)
            #expect(after != before)
            #expect(try await self.requests(server).contains { $0.spec.username == "system:node:n1" })
            // The watch that was there goes on, and new requests are made by the new certificate.
            try await eventually("the node must be changed") {
                var node = try await credentials.client.get(CoreV1.Node.self, name: "n1")
                node.metadata.labels["rotated"] = "true"
                return (try? await credentials.client.update(node)) != nil
            }
            var isSeen = false
            while !isSeen, let event = try await events.next() {
                if case .modified(let node) = event { isSeen = node.metadata.labels["rotated"] == "true" }
            }
            #expect(isSeen)
            // What an earlier kubelet got is what the next one starts with.
            let next = try await self.credentials(options, server)
            let kept = try X509Certificate(pem: next.manager?.current?.certificatePEM ?? "")
            #expect(try kept.der == X509Certificate(pem: after.certificatePEM).der)
        }
    }

    /// The machine slept for longer than its certificate held, or its clock was ahead when it got it.
    @Test(arguments: [-2 * 365, 2]) func aCertificateOfAnotherTimeIsReplacedByTheToken(days: Int) async throws {
        try await SigningServer.run { server in
            let path = try #require(try self.options(server).bootstrapKubeconfigPath)
            let clock = SystemWallClock()
            let profile = KubeletCredentials.profile(nodeName: "n1")
            let other = try server.authority.issue(profile, now: clock.now() + .seconds(days * 86_400))
            var connection = try KubeletCredentials.connection(path)
            connection.token = nil
            connection.clientKeyPair = other
            let client = try KubernetesClient(
                ClientConfiguration(connection, userAgent: "test"),
                logger: SigningServer.logger
            )
            // Refused by the server, or by TLS already.
            await #expect(throws: (any Error).self) { try await client.list(CoreV1.Node.self) }
            let store = CertificateStore(directory: "\(server.scratch)/pki", name: "kubelet-client")
            let manager = CertificateManager(
                CertificateManager.Plan(profile: profile, signer: .client, store: store),
                requester: CertificateRequester(client: client, clock: clock),
                fallback: try KubeletCredentials.bootstrapRequester(path, clock: clock, logger: SigningServer.logger),
                initial: other,
                logger: SigningServer.logger
            ) { _ in }
            let running = Task { await manager.run() }
            try await eventually("the certificate must come") { manager.current != other }
            running.cancel()
            await running.value
            let certificate = try X509Certificate(pem: try #require(manager.current).certificatePEM)
            #expect(certificate.isValid(at: clock.now()) && certificate.commonName == "system:node:n1")
        }
    }

    @Test func aCertificateWhoseFileIsLostIsReplaced() async throws {
        try await SigningServer.run { server in
            let credentials = try await self.credentials(try self.options(server), server)
            let store = CertificateStore(directory: "\(server.scratch)/pki", name: "kubelet-client")
            let manager = CertificateManager(
                .init(profile: KubeletCredentials.profile(nodeName: "n1"), signer: .client, store: store),
                requester: CertificateRequester(client: credentials.client, clock: SystemWallClock()),
                logger: SigningServer.logger
            ) { _ in }
            let former = try #require(store.current())
            try Files.remove(store.currentPath)
            let running = Task { await manager.run() }
            try await eventually("the certificate must come") { store.current() != nil }
            running.cancel()
            await running.value
            #expect(store.current() != former)
        }
    }

    @Test func theServingCertificateIsAskedForAndApproved() async throws {
        try await SigningServer.run { server in
            let credentials = try await self.credentials(try self.options(server), server)
            var profile = KubeletCredentials.profile(nodeName: "n1")
            profile.usages = [.server]
            profile.dnsNames = ["n1"]
            profile.ipAddresses = ["127.0.0.1"]
            let store = CertificateStore(directory: "\(server.scratch)/pki", name: "kubelet-server")
            let requester = CertificateRequester(client: credentials.client, clock: SystemWallClock())
            let manager = CertificateManager(
                CertificateManager.Plan(profile: profile, signer: .serving, store: store),
                requester: requester,
                logger: SigningServer.logger
            ) { _ in }
            let running = Task { await manager.run() }
            let isServing = { (request: CertificatesV1.CertificateSigningRequest) in
                request.spec.signerName == "kubernetes.io/kubelet-serving"
            }
            try await eventually("the kubelet must ask") {
                try await self.requests(server).contains(where: isServing)
            }
            // Nobody approves such a request but a person.
            var request = try #require(try await self.requests(server).first(where: isServing))
            #expect(request.status.conditions.isEmpty)
            request.status.conditions = [
                CertificatesV1.CertificateSigningRequestCondition {
                    $0.type = "Approved"
                    $0.status = "True"
                    $0.reason = "Test"
                }
            ]
            try await server.client.update(request, subresource: "approval")
            try await eventually("the certificate must come") { manager.current != nil }
            running.cancel()
            await running.value
            let certificate = try X509Certificate(pem: try #require(store.current()).certificatePEM)
            #expect(certificate.allows(.server) && !certificate.allows(.client))
            #expect(certificate.dnsNames == ["n1"] && certificate.ipAddresses == ["127.0.0.1"])
        }
    }
}
