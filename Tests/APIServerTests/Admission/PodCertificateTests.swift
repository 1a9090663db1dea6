import Core
import Identity
import KubernetesAPI
import TestSupport
import Testing
import Transport

@testable import APIServer

/// The checks that the transcript `certificates.txt` cannot hold, since they need the present time or a plugin.
struct PodCertificateTests {
    private static let now = Instant(nanosecondsSinceEpoch: 1_800_000_000_000_000_000)
    private static let core = "/api/v1/namespaces/default/"
    private static let requests = "/apis/certificates.k8s.io/v1/namespaces/default/podcertificaterequests"

    /// Returns a request with a certificate that begins now.
    private static func issued(seconds: Int, refreshSeconds: Int) throws -> CertificatesV1.PodCertificateRequest {
        var request = CertificatesV1.PodCertificateRequest()
        request.spec.maxExpirationSeconds = 7200
        request.spec.stubPKCS10Request = try PodKey(.ed25519).request
        let line = Base64.encode(request.spec.stubPKCS10Request)
        let pem = "-----BEGIN CERTIFICATE REQUEST-----\n\(line)\n-----END CERTIFICATE REQUEST-----\n"
        request.status.certificateChain = try CertificateAuthority(commonName: "signer", now: Self.now).sign(
            CertificateRequest(pem: pem),
            usages: [.client],
            now: Self.now,
            validity: .seconds(seconds),
            backdate: .zero
        )
        request.status.notBefore = MetaV1.Time(Self.now)
        request.status.beginRefreshAt = MetaV1.Time(Self.now + .seconds(refreshSeconds))
        request.status.notAfter = MetaV1.Time(Self.now + .seconds(seconds))
        return request
    }

    @Test(arguments: [
        (3600, 600, ""), (7200, 6600, ""), (3599, 600, "leaf certificate lifetime must be >= 1 hour"),
        (7201, 600, "leaf certificate lifetime must be <= spec.maxExpirationSeconds (7200)"),
        (3600, 599, "must be at least 10 minutes after status.notBefore"),
        (3600, 3001, "must be at least 10 minutes before status.notAfter"),
    ])
    func theTimesOfACertificateAreLimited(seconds: Int, refreshSeconds: Int, detail: String) throws {
        let request = try Self.issued(seconds: seconds, refreshSeconds: refreshSeconds)
        #expect(PodCertificateContent.statusErrors(request, now: Self.now).map(\.detail).joined() == detail)
    }

    @Test func theRestOfTheChainIsParsed() throws {
        var request = try Self.issued(seconds: 3600, refreshSeconds: 600)
        request.status.certificateChain += "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"
        let details = PodCertificateContent.statusErrors(request, now: Self.now).map(\.detail)
        #expect(details == ["intermediate certificate does not parse as valid X.509"])
    }

    @Test func aNodeAsksOnlyForItsOwnPods() async throws {
        try await TestServer.run {
            $0.enabledAdmissionPlugins = ["NodeRestriction"]
        } _: { server in
            func make(_ path: String, _ name: String, spec: String = "") async throws -> String {
                let answer = try await server.send("POST", path, #"{"metadata":{"name":"\#(name)"}\#(spec)}"#)
                return try #require(answer["metadata.uid"]?.string, "\(answer.text)")
            }
            var good = [
                "signerName": "example.com/s", "podName": "mine", "serviceAccountName": "bot", "nodeName": "mine",
            ]
            good["nodeUID"] = try await make("/api/v1/nodes", "mine")
            good["serviceAccountUID"] = try await make(Self.core + "serviceaccounts", "bot")
            good["stubPKCS10Request"] = Base64.encode(try PodKey(.p256).request)
            func pod(on node: String) async throws -> String {
                let spec = """
                    ,"spec":{"nodeName":"\(node)","serviceAccountName":"bot","containers":[{"name":"c","image":"i"}],
                    "volumes":[{"name":"v","projected":{"sources":[
                    {"podCertificate":{"signerName":"example.com/s","keyType":"ED25519","keyPath":"k"}}]}}]}
                    """
                return try await make(Self.core + "pods", node, spec: spec)
            }
            good["podUID"] = try await pod(on: "mine")
            let otherUID = try await pod(on: "other")
            let node = try server.client(ofNode: "mine")
            let cases: [(change: [String: String], status: Int, text: String)] = [
                ([:], 201, #""maxExpirationSeconds":86400"#),
                (["nodeName": "other"], 403, "which is not the requesting node"),
                (["nodeUID": "x"], 500, "inconsistent with the running node"),
                (["podName": "absent"], 500, "while retrieving pod"),
                (["podUID": "x"], 500, "which differs from running pod"),
                (["podName": "other", "podUID": otherUID], 403, "is not running on node"),
                (["serviceAccountName": "default"], 403, "that differs from running pod"),
                (["serviceAccountUID": "x"], 500, "differs from the running service account"),
                (["signerName": "example.com/t"], 403, "does not mount a podCertificate projected volume"),
            ]
            for (change, status, text) in cases {
                let spec = good.merging(change) { $1 }.map { #""\#($0.key)":"\#($0.value)""# }.joined(separator: ",")
                let body = #"{"metadata":{"generateName":"req-"},"spec":{\#(spec)}}"#
                let answer = try await TestServer.send(node, "POST", Self.requests, Array(body.utf8))
                #expect(answer.status == status && answer.text.contains(text), "\(answer.text)")
            }
            await node.shutdown()
        }
    }
}
