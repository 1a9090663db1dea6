import APIServer
import Core
import Documents
import Foundation
import Identity
import TestSupport
import Testing
import Transport

/// Keys as openssl and kubeadm make them sign and verify the tokens of service accounts.
@Suite(.enabled(if: FileManager.default.isExecutableFile(atPath: "/usr/bin/openssl"), "there is no /usr/bin/openssl"))
struct AccountKeyTests {
    private static let openssl = "/usr/bin/openssl"
    private static let accounts = "/api/v1/namespaces/default/serviceaccounts"

    /// How a key is made, its algorithm, and members of its JSON web key.
    private static let kinds = [
        ("genrsa -out $ 2048", "RS256", "RSA"), ("genrsa -traditional -out $ 2048", "RS256", "RSA"),
        ("ecparam -name prime256v1 -genkey -out $", "ES256", "P-256"),
        ("ecparam -name secp384r1 -genkey -out $", "ES384", "P-384"),
        ("ecparam -name secp521r1 -genkey -out $", "ES512", "P-521"),
        ("genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out $", "ES256", "P-256"),
    ]

    private func withFolder(_ body: (URL) async throws -> Void) async throws {
        let folder = FileManager.default.temporaryDirectory.appending(path: "martlet-keys-\(UUID().uuidString)")
        try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
        defer { try? FileManager.default.removeItem(at: folder) }
        try await body(folder)
    }

    @discardableResult
    private func openssl(_ line: String) async throws -> String {
        let arguments = line.split(separator: " ").map(String.init)
        let result = try await TestProgram(Self.openssl, arguments, errors: .merged).run()
        #expect(result.status == 0, "\(line): \(result.text)")
        return result.text
    }

    private func read(_ url: URL) throws -> String { try String(contentsOf: url, encoding: .utf8) }

    private static func bytes(_ base64URL: some StringProtocol) throws -> Data {
        let padding = String(repeating: "=", count: (4 - base64URL.utf8.count % 4) % 4)
        let text = String(base64URL).replacing("-", with: "+").replacing("_", with: "/") + padding
        return try #require(Data(base64Encoded: text))
    }

    private func token(_ server: TestServer) async throws -> String {
        _ = try await server.send("POST", Self.accounts, #"{"metadata":{"name":"bot"}}"#)
        let issued = try await server.send("POST", Self.accounts + "/bot/token", "{}")
        #expect(issued.status == 201, "\(issued.text)")
        return try #require(issued["status.token"]?.string)
    }

    /// Whom the server takes the bearer of a token for.
    private func user(_ token: String, _ server: TestServer) async throws -> String? {
        let nobody = try TestServer.client(server.port, server.authority, user: nil)
        let answer = try await TestServer.send(
            nobody,
            "POST",
            "/apis/authentication.k8s.io/v1/selfsubjectreviews",
            Array("{}".utf8),
            headers: ["authorization": "Bearer \(token)"]
        )
        await nobody.shutdown()
        return answer["status.userInfo.username"]?.string
    }

    @Test(arguments: kinds)
    func keysOfOpenSSLSign(_ make: String, _ algorithm: String, _ family: String) async throws {
        try await self.withFolder { folder in
            let key = folder.appending(path: "key").path
            let der = folder.appending(path: "der").path
            try await self.openssl(make.replacing("$", with: key))
            try await self.openssl("pkey -in \(key) -pubout -outform DER -out \(der)")
            try await self.openssl("dgst -sha256 -binary -out \(der).hash \(der)")
            let accountKey = try await ServiceAccountKey(privateKeyPEM: try self.read(URL(filePath: key)))
            let hash = try Data(contentsOf: URL(filePath: der + ".hash"))
            #expect(try Self.bytes(accountKey.keyID) == hash)
            try await TestServer.run {
                $0.serviceAccountKey = accountKey
            } _: { server in
                let token = try await self.token(server)
                let header = try JSONParser.parse(Array(try Self.bytes(token.split(separator: ".")[0])))
                #expect(header["alg"]?.string == algorithm)
                #expect(header["kid"]?.string == accountKey.keyID)
                #expect(try await self.user(token, server) == "system:serviceaccount:default:bot")
                let keys = try await server.send("GET", "/openid/v1/jwks")
                #expect(keys["keys.0.kid"]?.string == accountKey.keyID)
                #expect(keys["keys.0.alg"]?.string == algorithm)
                #expect((keys["keys.0.crv"] ?? keys["keys.0.kty"])?.string == family)
                let discovery = try await server.send("GET", "/.well-known/openid-configuration")
                #expect(discovery["id_token_signing_alg_values_supported"] == [.string(algorithm)])
                guard family == "RSA" else { return }
                try await self.verify(token, der: der, folder)
                let modulus = try await self.openssl("rsa -in \(key) -noout -modulus")
                let n = try Self.bytes(try #require(keys["keys.0.n"]?.string))
                #expect(modulus == "Modulus=\(n.map { String(format: "%02X", $0) }.joined())\n")
                #expect(keys["keys.0.e"] == "AQAB")
            }
        }
    }

    /// The authorities of kubeadm and of most companies have RSA keys.
    @Test(arguments: ["genrsa -out $ 2048", "genrsa -traditional -out $ 2048"])
    func authoritiesWithRSAKeysSign(make: String) async throws {
        try await self.withFolder { folder in
            let path = folder.appending(path: "ca").path
            try await self.openssl(make.replacing("$", with: path))
            try await self.openssl("req -x509 -new -key \(path) -subj /CN=kubernetes -days 1 -out \(path).crt")
            let key = try self.read(URL(filePath: path))
            let authority = try CertificateAuthority(
                certificatePEM: try self.read(URL(filePath: path + ".crt")),
                privateKeyPEM: key
            )
            let now = SystemWallClock().now()
            let profile = CertificateProfile(commonName: "jane", usages: [.client])
            let issued = try authority.issue(profile, now: now)
            let request = try CertificateRequest(pem: try CertificateRequest.make(profile, privateKeyPEM: key))
            let signed = try authority.sign(request, usages: [.client], now: now, validity: .seconds(3600))
            for certificate in [issued.certificatePEM, signed] {
                let file = folder.appending(path: "jane.crt")
                try Data(certificate.utf8).write(to: file)
                let text = try await self.openssl("verify -CAfile \(path).crt \(file.path)")
                #expect(text.hasSuffix(": OK\n"))
            }
        }
    }

    /// As clients read them that know no other form, fabric8's among them.
    @Test func issuedKeysAreInTheirOwnForm() async throws {
        try await self.withFolder { folder in
            let authority = try CertificateAuthority(commonName: "test", now: SystemWallClock().now())
            let profile = CertificateProfile(commonName: "admin", usages: [.client])
            let pair = try authority.issue(profile, now: SystemWallClock().now())
            #expect(pair.privateKeyPEM.hasPrefix("-----BEGIN EC PRIVATE KEY-----\n"))
            let key = folder.appending(path: "key")
            let certificate = folder.appending(path: "crt")
            try Data(pair.privateKeyPEM.utf8).write(to: key)
            try Data(pair.certificatePEM.utf8).write(to: certificate)
            let own = try await self.openssl("pkey -in \(key.path) -pubout")
            #expect(try await self.openssl("x509 -in \(certificate.path) -noout -pubkey") == own)
            #expect(try await self.openssl("pkey -in \(key.path) -check -noout").contains("Key is valid"))
        }
    }

    /// The signature of an RSA key in openssl's eyes.
    private func verify(_ token: String, der: String, _ folder: URL) async throws {
        let parts = token.split(separator: ".")
        let signed = folder.appending(path: "signed")
        let signature = folder.appending(path: "signature")
        try Data("\(parts[0]).\(parts[1])".utf8).write(to: signed)
        try Self.bytes(parts[2]).write(to: signature)
        let text = try await self.openssl(
            "dgst -sha256 -verify \(der) -keyform DER -signature \(signature.path) \(signed.path)"
        )
        #expect(text == "Verified OK\n")
    }

    /// As while keys are changed: what the old one signed is still good, by a public key or a certificate alone.
    @Test func otherKeysVerify() async throws {
        try await self.withFolder { folder in
            var keys: [(key: ServiceAccountKey, publicKey: String)] = []
            for (name, make) in [
                ("old", "genrsa -out $ 2048"), ("older", "ecparam -name prime256v1 -genkey -out $"),
                ("new", "genrsa -out $ 2048"),
            ] {
                let path = folder.appending(path: name).path
                try await self.openssl(make.replacing("$", with: path))
                if name == "old" {
                    try await self.openssl("req -x509 -new -key \(path) -subj /CN=old -days 1 -out \(path).pub")
                } else {
                    try await self.openssl("pkey -in \(path) -pubout -out \(path).pub")
                }
                let key = try await ServiceAccountKey(privateKeyPEM: try self.read(URL(filePath: path)))
                keys.append((key, try self.read(URL(filePath: path + ".pub"))))
            }
            let current = try await ServiceAccountKey(
                privateKeyPEM: keys[2].key.privateKeyPEM,
                verification: [keys[2].publicKey, keys[0].publicKey + keys[1].publicKey]
            )
            let store = MemoryStore()
            var tokens: [String] = []
            for key in keys.map(\.key) {
                try await TestServer.run(store: store) {
                    $0.serviceAccountKey = key
                } _: { server in
                    tokens.append(try await self.token(server))
                }
            }
            try await TestServer.run(store: store) {
                $0.serviceAccountKey = current
            } _: { server in
                for token in tokens {
                    #expect(try await self.user(token, server) == "system:serviceaccount:default:bot")
                }
                let served = try await server.send("GET", "/openid/v1/jwks")
                let names = served["keys"]?.array?.compactMap { $0["kid"]?.string }
                #expect(names == [keys[2].key.keyID, keys[0].key.keyID, keys[1].key.keyID])
                let discovery = try await server.send("GET", "/.well-known/openid-configuration")
                #expect(discovery["id_token_signing_alg_values_supported"] == ["ES256", "RS256"])
                let foreign = try await ServiceAccountKey()
                let stranger = try await foreign.sign(
                    LegacyTokenClaims(
                        namespace: "default",
                        serviceAccount: .init(name: "bot", uid: "u"),
                        secretName: "s"
                    )
                )
                #expect(try await self.user(stranger, server) == nil)
            }
        }
    }

    @Test func filesWithoutAKeyAreRefused() async throws {
        let key = try await ServiceAccountKey()
        for pem in ["", "nothing", "-----BEGIN EC PARAMETERS-----\nBggqhkjOPQMBBw==\n-----END EC PARAMETERS-----\n"] {
            await #expect(throws: IdentityError.self) { try await ServiceAccountKey(privateKeyPEM: pem) }
            await #expect(throws: IdentityError.self) {
                try await ServiceAccountKey(privateKeyPEM: key.privateKeyPEM, verification: [pem])
            }
        }
    }
}
