import APIServer
import Core
import Documents
import Identity
import KubernetesAPI
import TestSupport
import Transport

/// The authority and the certificate of a server that speaks for users.
struct FrontProxy {
    static let name = "front-proxy-client"

    let authority: CertificateAuthority
    let identity: KeyPair

    init() throws {
        let now = SystemWallClock().now()
        self.authority = try CertificateAuthority(commonName: "front-proxy-ca", now: now)
        self.identity = try self.authority.issue(CertificateProfile(commonName: Self.name, usages: [.client]), now: now)
    }

    /// The proxy's certificate is shown, and believed.
    func configure(_ configuration: inout APIServer.Configuration) {
        configuration.proxyIdentity = APIServer.ProxyIdentity(
            certificatePEM: self.identity.certificatePEM,
            privateKeyPEM: self.identity.privateKeyPEM
        )
        var proxy = ProxyAuthentication(caPEM: self.authority.certificatePEM)
        proxy.allowedNames = [Self.name]
        configuration.proxyAuthentication = proxy
    }
}

extension TestServer {
    /// Makes the service and the registration of a server of flunders.
    func register(_ flunders: FlunderServer) async throws {
        try await self.make("/api/v1/namespaces", #"{"metadata":{"name":"wardle"}}"#)
        // The name of this machine: it is no cluster, in which a service's own address would lead anywhere.
        try await self.make(
            "/api/v1/namespaces/wardle/services",
            #"{"metadata":{"name":"api"},"spec":{"type":"ExternalName","externalName":"localhost"}}"#
        )
        let bundle = Base64.encode(Array(flunders.authority.certificatePEM.utf8))
        try await self.make(
            AggregationTests.path,
            """
            {"metadata":{"name":"v1alpha1.wardle.example.com"},"spec":{
             "group":"wardle.example.com","version":"v1alpha1","groupPriorityMinimum":100,"versionPriority":10,
             "service":{"namespace":"wardle","name":"api","port":\(flunders.port)},"caBundle":"\(bundle)"}}
            """
        )
    }

    func make(_ path: String, _ body: String) async throws {
        let made = try await self.send("POST", path, body)
        guard made.status == 201 else { throw TestFailure("\(path): \(made.text)") }
    }

    /// Waits until the condition `Available` of a registration is this.
    func availability(_ name: String, is expected: String) async throws {
        var found = ""
        do {
            try await eventually {
                let service = try await self.send("GET", "\(AggregationTests.path)/\(name)")
                let words = ["status", "reason", "message"].map { service["status.conditions.0.\($0)"]?.string ?? "" }
                found = words.joined(separator: " ")
                return found == expected
            }
        } catch {
            throw TestFailure("\(found) is not \(expected)")
        }
    }
}
