import Core
import Documents
import Identity
import KubernetesAPI
import Testing
import Transport

/// Requests for certificates: what is refused, and who may write which part of their status.
struct SigningRequestTests {
    private static let path = "/apis/certificates.k8s.io/v1/certificatesigningrequests"
    private static let signer = "kubernetes.io/kube-apiserver-client"
    private static let merge: HTTPHeaders = ["content-type": "application/merge-patch+json"]

    private static func body(
        _ pem: String,
        signer: String = Self.signer,
        usages: String = #"["client auth"]"#,
        more: String = ""
    ) -> String {
        let request = Base64.encode(Array(pem.utf8))
        return #"{"metadata":{"name":"r"},"spec":{"request":"\#(request)","signerName":"\#(signer)","#
            + #""usages":\#(usages)\#(more)}}"#
    }

    @Test func badRequestsAreRefused() async throws {
        let pem = try SigningRequestPEM.make(commonName: "bob")
        let label =
            "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and "
            + "end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is "
            + "'[a-z0-9]([-a-z0-9]*[a-z0-9])?')"
        let form = "must be a fully qualified domain and path of the form 'example.com/signer-name'"
        let usages =
            #"supported values: "any", "cert sign", "client auth", "code signing", "content commitment", "crl sign", "#
            + #""data encipherment", "decipher only", "digital signature", "email protection", "encipher only", "#
            + #""ipsec end system", "ipsec tunnel", "ipsec user", "key agreement", "key encipherment", "#
            + #""microsoft sgc", "netscape sgc", "ocsp signing", "s/mime", "server auth", "signing", "timestamping""#
        let cases: [(String, String)] = [
            (
                Self.body("no"),
                "spec.request: Invalid value: \"bm8=\": PEM block type must be CERTIFICATE REQUEST"
            ),
            (Self.body(pem, usages: "[]"), "spec.usages: Required value"),
            (
                Self.body(pem, usages: #"["flying"]"#),
                #"spec.usages[0]: Unsupported value: "flying": "# + usages
            ),
            (
                Self.body(pem, usages: #"["any","client auth","any"]"#),
                #"spec.usages[2]: Duplicate value: "any""#
            ),
            (
                Self.body(pem, signer: "kubernetes.io/legacy-unknown"),
                #"spec.signerName: Invalid value: "kubernetes.io/legacy-unknown": the legacy signerName is not "#
                    + "allowed via this API version"
            ),
            (Self.body(pem, signer: "signer"), #"spec.signerName: Invalid value: "signer": \#(form)"#),
            (
                Self.body(pem, signer: ""),
                "spec.signerName: Required value"
            ),
            (
                Self.body(pem, signer: "local/a"),
                #"spec.signerName: Invalid value: "local": should be a domain with at least two segments separated by "#
                    + "dots"
            ),
            (
                Self.body(pem, signer: "Example.com/a"),
                #"spec.signerName: Invalid value: "Example.com": validating label "Example": \#(label)"#
            ),
            (
                Self.body(pem, more: #","expirationSeconds":599"#),
                "spec.expirationSeconds: Invalid value: 599: may not specify a duration less than 600 seconds "
                    + "(10 minutes)"
            ),
        ]
        try await TestServer.run { server in
            for (body, expected) in cases {
                let answer = try await server.send("POST", Self.path, body)
                #expect(answer.status == 422, "\(answer.text)")
                let start = #"CertificateSigningRequest.certificates.k8s.io "r" is invalid: "#
                #expect(answer["message"]?.string == start + expected)
            }
            // A request whose key is another's than the signature's.
            let foreign = try SigningRequestPEM.forged(commonName: "bob")
            let forged = try await server.send("POST", Self.path, Self.body(foreign))
            #expect(forged.status == 422)
            #expect(forged["message"]?.string?.hasSuffix(": x509: ECDSA verification failure") == true)
            #expect(forged["details.causes.0.field"] == "spec.request")
        }
    }

    private func condition(_ type: String, _ status: String = "True") -> String {
        #"{"type":"\#(type)","status":"\#(status)"}"#
    }

    private func patch(_ server: TestServer, _ part: String, _ status: String) async throws -> TestResponse {
        try await server.send("PATCH", "\(Self.path)/r/\(part)", #"{"status":{\#(status)}}"#, headers: Self.merge)
    }

    @Test func decisionsAreMadeOnceAndInTheirPlace() async throws {
        try await TestServer.run { server in
            let made = try await server.send("POST", Self.path, Self.body(try SigningRequestPEM.make(commonName: "b")))
            #expect(made.status == 201, "\(made.text)")
            let start = #"CertificateSigningRequest.certificates.k8s.io "r" is invalid: "#
            let sly = try await self.patch(server, "status", #""conditions":[\#(self.condition("Approved"))]"#)
            #expect(
                sly["message"]?.string == start
                    + #"status.conditions: Forbidden: updates may not add a condition of type "Approved""#
            )
            let unsure = try await self.patch(
                server,
                "approval",
                #""conditions":[\#(self.condition("Approved", "False"))]"#
            )
            #expect(
                unsure["message"]?.string == start
                    + #"status.conditions[0].status: Unsupported value: "False": supported values: "True""#
            )
            let approved = try await self.patch(server, "approval", #""conditions":[\#(self.condition("Approved"))]"#)
            #expect(approved.status == 200, "\(approved.text)")
            #expect(approved["status.conditions.0.lastUpdateTime"]?.string != nil)
            let time = approved["status.conditions.0.lastTransitionTime"]
            #expect(time?.string != nil)
            let both = try await self.patch(
                server,
                "approval",
                #""conditions":[\#(self.condition("Approved")),\#(self.condition("Denied"))]"#
            )
            #expect(
                both["message"]?.string == start + #"status.conditions: Invalid value: "Denied": Approved and "#
                    + "Denied conditions are mutually exclusive"
            )
            let undone = try await self.patch(server, "approval", #""conditions":[]"#)
            #expect(
                undone["message"]?.string == start
                    + #"status.conditions: Forbidden: updates may not remove a condition of type "Approved""#
            )
            let failed = try await self.patch(
                server,
                "status",
                #""conditions":[\#(self.condition("Approved")),\#(self.condition("Failed"))]"#
            )
            #expect(failed.status == 200, "\(failed.text)")
            #expect(failed["status.conditions.0.lastTransitionTime"] == time)
            #expect(failed["status.conditions.1.type"] == "Failed")
        }
    }

    @Test func certificatesAreSetOnce() async throws {
        try await TestServer.run { server in
            _ = try await server.send("POST", Self.path, Self.body(try SigningRequestPEM.make(commonName: "b")))
            func set(_ pem: String) async throws -> TestResponse {
                let value = Base64.encode(Array(pem.utf8))
                return try await self.patch(server, "status", #""certificate":"\#(value)""#)
            }
            let start =
                #"CertificateSigningRequest.certificates.k8s.io "r" is invalid: status.certificate: Invalid value: "#
                + #""<certificate data>": "#
            let none = try await set("none")
            #expect(none["message"]?.string == start + "must contain at least one CERTIFICATE PEM block")
            let key = try await set(server.authority.privateKeyPEM)
            let found = #"only CERTIFICATE PEM blocks are allowed, found "PRIVATE KEY""#
            #expect(key["message"]?.string == start + found)
            #expect(try await set(server.authority.certificatePEM).status == 200)
            let other = try await set(server.authority.certificatePEM + server.authority.certificatePEM)
            #expect(
                other["message"]?.string?.hasSuffix(
                    "status.certificate: Forbidden: updates may not modify existing certificate content"
                ) == true
            )
        }
    }
}
