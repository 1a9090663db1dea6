import Core
import Documents
import Foundation
import KubernetesAPI
import Logging
import Store
import TestSupport
import Testing
import Transport

@testable import APIServer

/// What the store holds of a secret, and what clients see of it.
struct EncryptionAtRestTests {
    private static let secrets = "/api/v1/namespaces/default/secrets"
    private static let key = Array("/registry/secrets/default/a".utf8)
    private static let body = #"{"metadata":{"name":"a"},"stringData":{"password":"correct horse"}}"#

    private static func file(_ providers: String) -> String {
        """
        apiVersion: apiserver.config.k8s.io/v1
        kind: EncryptionConfiguration
        resources:
        - resources: [secrets]
          providers: [\(providers)]
        """
    }

    private static func provider(_ name: String, key: String, fill: UInt8) -> String {
        let secret = Data(repeating: fill, count: 32).base64EncodedString()
        return "{\(name): {keys: [{name: \(key), secret: \(secret)}]}}"
    }

    /// Writes a temporary configuration file, and returns its path.
    private static func write(_ text: String) throws -> String {
        let path = FileManager.default.temporaryDirectory.path + "/encryption-\(UUID().uuidString).yaml"
        try text.write(toFile: path, atomically: true, encoding: .utf8)
        return path
    }

    /// Returns the encryption of Secrets with one key, for a test without a server.
    static func ofSecrets(clock: any WallClock, logger: Logger) throws -> EncryptionAtRest {
        let path = try Self.write(Self.file(Self.provider("aesgcm", key: "key1", fill: 1)))
        defer { try? FileManager.default.removeItem(atPath: path) }
        return try EncryptionAtRest(path: path, resources: .builtIn, clock: clock, logger: logger) { "" }
    }

    /// Runs a server whose configuration file holds `text`; `body` may replace it.
    private static func run(_ text: String, _ body: (TestServer, String) async throws -> Void) async throws {
        let path = try Self.write(text)
        defer { try? FileManager.default.removeItem(atPath: path) }
        try await TestServer.run(store: MemoryStore()) { configuration in
            configuration.encryptionProviderConfig = path
        } _: { server in
            try await body(server, path)
        }
    }

    private static func stored(_ server: TestServer) async throws -> [UInt8] {
        try #require(try await server.store.get(Self.key).value).value
    }

    private static func isPlain(_ bytes: [UInt8]) -> Bool {
        bytes.firstRange(of: Array("correct horse".utf8)) != nil
    }

    @Test(arguments: ["aesgcm", "aescbc"])
    func clientsSeeWhatTheStoreDoesNot(provider: String) async throws {
        let file = Self.file(Self.provider(provider, key: "key1", fill: 1) + ", {identity: {}}")
        try await Self.run(file) { server, _ in
            #expect(try await server.send("POST", Self.secrets, Self.body).status == 201)
            let stored = try await Self.stored(server)
            #expect(stored.starts(with: Array("k8s:enc:\(provider):v1:key1:".utf8)))
            #expect(!Self.isPlain(stored))
            let password = JSONValue.string(Data("correct horse".utf8).base64EncodedString())
            #expect(try await server.send("GET", Self.secrets + "/a")["data.password"] == password)
            #expect(try await server.send("GET", Self.secrets)["items.0.data.password"] == password)
            let watched = try await server.send("GET", Self.secrets + "?watch=true&timeoutSeconds=1&resourceVersion=1")
            #expect(watched.text.contains("correct horse") == false)
            #expect(watched.text.contains(try #require(password.string)))
            let patch = #"{"data":{"more":"eA=="}}"#
            let type = "application/merge-patch+json"
            let patched = try await server.send("PATCH", Self.secrets + "/a", patch, headers: ["content-type": type])
            #expect(patched["data.password"] == password)
            #expect(patched["data.more"] == "eA==")
            #expect(!Self.isPlain(try await Self.stored(server)))
            // What no rule names stays as it is.
            _ = try await server.send("POST", "/api/v1/namespaces/default/configmaps", #"{"metadata":{"name":"c"}}"#)
            let other = Array("/registry/configmaps/default/c".utf8)
            #expect(try await server.store.get(other).value?.value.starts(with: Array("k8s\0".utf8)) == true)
            #expect(try await server.send("DELETE", Self.secrets + "/a").status == 200)
        }
    }

    @Test func aChangedFileIsReadAndOldValuesAreWrittenAnew() async throws {
        let first = Self.provider("aesgcm", key: "key1", fill: 1)
        try await Self.run(Self.file("{identity: {}}, " + first)) { server, path in
            _ = try await server.send("POST", Self.secrets, Self.body)
            #expect(Self.isPlain(try await Self.stored(server)))
            let file = Self.file(first + ", {identity: {}}")
            try file.write(toFile: path, atomically: true, encoding: .utf8)
            try await eventually { try await Self.stored(server).starts(with: Array("k8s:enc:aesgcm:v1:key1:".utf8)) }
            var fill: UInt8 = 1
            let (rotated, names) = try EncryptionFile.rotated(file) {
                fill += 1
                return [UInt8](repeating: fill, count: 32)
            }
            // A name of its own, whatever file it comes to lie in.
            let name = try #require(names.first)
            #expect(names.count == 1 && name.hasPrefix("key-"))
            try rotated.write(toFile: path, atomically: true, encoding: .utf8)
            try await eventually {
                try await Self.stored(server).starts(with: Array("k8s:enc:aesgcm:v1:\(name):".utf8))
            }
            let password = JSONValue.string(Data("correct horse".utf8).base64EncodedString())
            #expect(try await server.send("GET", Self.secrets + "/a")["data.password"] == password)
        }
    }

    /// A value of one key in the store is of no use at another's place.
    @Test func valuesAreBoundToTheirKeys() async throws {
        try await Self.run(Self.file(Self.provider("aesgcm", key: "key1", fill: 1))) { server, _ in
            _ = try await server.send("POST", Self.secrets, Self.body)
            let elsewhere = Array("/registry/secrets/default/b".utf8)
            _ = try await server.store.put(elsewhere, try await Self.stored(server))
            let moved = try await server.send("GET", Self.secrets + "/b")
            #expect(moved.status == 500)
            #expect(moved["reason"] == "InternalError")
            #expect(
                moved["message"]?.string?
                    .hasPrefix("Internal error occurred: unable to transform key \"/registry/secrets/default/b\": ")
                    == true
            )
        }
    }

    /// The file with the keys was lost, and another made in its place.
    @Test func whatNoKeyOpensIsNamedAndCanBeDeleted() async throws {
        let lost = Self.file(Self.provider("aesgcm", key: "key1", fill: 1))
        try await Self.run(lost) { server, path in
            for name in ["a", "b"] {
                let body = #"{"metadata":{"name":"\#(name)","finalizers":["example.com/f"]}}"#
                #expect(try await server.send("POST", Self.secrets, body).status == 201)
            }
            let sealed = try await EncryptionFile.firstSealed(in: server.store)
            #expect(sealed?.origin == ["aesgcm", "v1", "key1"])
            #expect(sealed?.key == "/registry/secrets/default/a")
            let new = Self.file(Self.provider("aesgcm", key: "key2", fill: 2))
            try new.write(toFile: path, atomically: true, encoding: .utf8)
            try await eventually { try await server.send("GET", Self.secrets + "/a").status == 500 }
            let reason = "unable to transform key \"/registry/secrets/default/a\": no matching prefix found"
            let list = try await server.send("GET", Self.secrets)["message"]?.string
            #expect(list == "Internal error occurred: \(reason); nor \"/registry/secrets/default/b\"")
            // Whether it is the one that is meant, nobody can tell.
            let meant = #"{"kind":"DeleteOptions","apiVersion":"v1","preconditions":{"uid":"1"}}"#
            #expect(try await server.send("DELETE", Self.secrets + "/a", meant).status == 500)
            #expect(try await server.send("DELETE", Self.secrets + "/a?dryRun=All").status == 200)
            #expect(try await server.send("GET", Self.secrets + "/a").status == 500)
            for name in ["a", "b"] {
                #expect(try await server.send("DELETE", Self.secrets + "/\(name)").status == 200)
                #expect(try await server.send("GET", Self.secrets + "/\(name)").status == 404)
            }
            #expect(try await server.send("GET", Self.secrets).status == 200)
        }
    }

    @Test func keysOfDifferentFilesHaveDifferentNames() throws {
        let files = [UInt8(1), 2].map { EncryptionFile.initial(secret: [UInt8](repeating: $0, count: 32)) }
        let prefixes = try files.map { file in
            guard case .cipher(let cipher)? = try EncryptionConfiguration(yaml: file).rules.first?.providers.first
            else {
                throw TestFailure("no cipher")
            }
            return cipher.prefix
        }
        #expect(prefixes[0] != prefixes[1])
    }

    /// Sealed by the Python package `cryptography` in kube-apiserver's formats, under 32 bytes of 1, with nonces and
    /// vectors of 9.
    @Test(arguments: [
        ("aesgcm", "CQkJCQkJCQkJCQkJp2BVvKtTcuEXOzg8y2KKZuF7/0QBd8H8z0RaHFk="),
        ("aescbc", "CQkJCQkJCQkJCQkJCQkJCWnbFs+Vi8qWQ1k3vfySpJs="),
    ])
    func formatsAreThoseOfOthers(provider: String, sealed: String) async throws {
        let configuration = try EncryptionConfiguration(yaml: Self.file(Self.provider(provider, key: "key1", fill: 1)))
        let prefix = Array("k8s:enc:\(provider):v1:key1:".utf8)
        let value = prefix + Array(try #require(Data(base64Encoded: sealed)))
        guard case .cipher(let cipher) = configuration.rules[0].providers[0] else { throw TestFailure("no cipher") }
        let opened = try await ValueTransformer([cipher]).open(value, key: Self.key)
        #expect(opened == Array("correct horse".utf8))
    }

    @Test(arguments: [
        ("{aesgcm: {keys: [{name: k, secret: AAAA}]}}", "keys[0].secret: Invalid value: \"REDACTED\": secret is not"),
        ("{aesgcm: {keys: [{name: 'a:b', secret: AAAA}]}}", "keys[0].name: Invalid value: \"a:b\""),
        ("{rot13: {}}", "resources[0].providers[0].rot13: Unsupported value"),
        ("", "resources[0].providers: Required value"),
    ])
    func wrongFilesAreRefused(providers: String, message: String) {
        let error = #expect(throws: ConfigurationError.self) {
            try EncryptionConfiguration(yaml: Self.file(providers))
        }
        #expect(error?.description.contains(message) == true)
    }
}
