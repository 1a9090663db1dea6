import Core
import Documents
import Foundation
import RPC
import RPCMessages
import Store
import Synchronization
import TestSupport
import Testing
import Transport
import Wire

@testable import APIServer

/// Values under the keys of plugins (KMS v2).
struct KeyPluginTests {
    private static let secrets = "/api/v1/namespaces/default/secrets"
    private static let password = JSONValue.string(Data("correct horse".utf8).base64EncodedString())

    private static func file(_ providers: String...) -> String {
        """
        apiVersion: apiserver.config.k8s.io/v1
        kind: EncryptionConfiguration
        resources:
        - resources: [secrets]
          providers: [\(providers.joined(separator: ", "))]
        """
    }

    private static func run(
        _ text: String,
        store: MemoryStore = MemoryStore(),
        clock: HandClock = HandClock(),
        _ body: (TestServer, ConfigurationText) async throws -> Void
    ) async throws {
        try await ConfigurationText.with(text) { file in
            try await TestServer.run(store: store) {
                $0.encryptionProviderConfig = file.path
                $0.clock = clock
            } _: { server in
                try await body(server, file)
            }
        }
    }

    private static func create(_ server: TestServer, _ name: String) async throws -> TestResponse {
        let body = #"{"metadata":{"name":"\#(name)"},"stringData":{"password":"correct horse"}}"#
        return try await server.send("POST", Self.secrets, body)
    }

    private static func stored(_ server: TestServer, _ name: String) async throws -> [UInt8] {
        try #require(try await server.store.get(Array("/registry/secrets/default/\(name)".utf8)).value).value
    }

    /// Under which of a plugin's keys a value lies.
    private static func keyID(_ server: TestServer, _ name: String, of plugin: KeyPlugin) async throws -> String? {
        let prefix = Array("k8s:enc:kms:v2:\(plugin.name):".utf8)
        let value = try await Self.stored(server, name)
        guard value.starts(with: prefix) else { return nil }
        return try KMSV2.EncryptedObject(protobuf: Array(value.dropFirst(prefix.count))).keyID
    }

    @Test func onePluginCallServesAllSecrets() async throws {
        let store = MemoryStore()
        try await KeyPlugin.run { plugin in
            try await Self.run(Self.file(plugin.entry()), store: store) { server, _ in
                for name in ["a", "b", "c"] { #expect(try await Self.create(server, name).status == 201) }
                #expect(try await Self.keyID(server, "a", of: plugin) == "key-1")
                #expect(try await Self.stored(server, "a").firstRange(of: Array("correct horse".utf8)) == nil)
                #expect(try await server.send("GET", Self.secrets + "/a")["data.password"] == Self.password)
                #expect(try await server.send("GET", Self.secrets)["items.2.data.password"] == Self.password)
                let watch = Self.secrets + "?watch=true&timeoutSeconds=1&resourceVersion=1"
                let shown = try #require(Self.password.string)
                #expect(try await server.send("GET", watch).text.contains(shown))
                #expect(try await server.send("GET", "/healthz/kms-providers").text == "ok")
                #expect(try await server.send("GET", "/readyz?verbose").text.contains("[+]kms-providers ok\n"))
                #expect(try await !server.send("GET", "/livez?verbose").text.contains("kms-providers"))
                #expect(plugin.state.withLock { ($0.encryptedCount, $0.decryptedCount) } == (1, 0))
                // A value of one key in the store is of no use at another's place.
                let elsewhere = Array("/registry/secrets/default/moved".utf8)
                _ = try await server.store.put(elsewhere, try await Self.stored(server, "a"))
                #expect(try await server.send("GET", Self.secrets + "/moved").status == 500)
                _ = try await server.store.delete(elsewhere, expectedModRevision: nil)
            }
            // Another start has another seed, and learns the old one once.
            try await Self.run(Self.file(plugin.entry()), store: store) { server, _ in
                for name in ["a", "b", "c"] {
                    let secret = try await server.send("GET", Self.secrets + "/\(name)")
                    #expect(secret["data.password"] == Self.password)
                }
                #expect(plugin.state.withLock { ($0.encryptedCount, $0.decryptedCount) } == (2, 1))
            }
        }
    }

    @Test func anotherKeyIsUsedForNewAndOldValues() async throws {
        let clock = HandClock()
        try await KeyPlugin.run { plugin in
            try await Self.run(Self.file(plugin.entry()), clock: clock) { server, _ in
                #expect(try await Self.create(server, "old").status == 201)
                plugin.set { $0.keyID = "key-2" }
                #expect(try await Self.create(server, "between").status == 201)
                #expect(try await Self.keyID(server, "between", of: plugin) == "key-1")
                clock.advance(by: .seconds(21))
                #expect(try await server.send("GET", "/healthz/kms-providers").text == "ok")
                #expect(try await Self.create(server, "new").status == 201)
                #expect(try await Self.keyID(server, "new", of: plugin) == "key-2")
                for name in ["old", "between"] {
                    try await eventually { try await Self.keyID(server, name, of: plugin) == "key-2" }
                    let secret = try await server.send("GET", Self.secrets + "/\(name)")
                    #expect(secret["data.password"] == Self.password)
                }
                #expect(plugin.state.withLock { ($0.encryptedCount, $0.decryptedCount) } == (2, 0))
            }
        }
    }

    @Test func pluginsMayBeAwayForAWhile() async throws {
        let store = MemoryStore()
        let clock = HandClock()
        try await KeyPlugin.run { plugin in
            try await Self.run(Self.file(plugin.entry(timeout: "2s")), store: store, clock: clock) { server, _ in
                #expect(try await Self.create(server, "a").status == 201)
                await plugin.stop()
                clock.advance(by: .seconds(170))
                #expect(try await Self.create(server, "b").status == 201)
                clock.advance(by: .seconds(20))
                let refused = try await Self.create(server, "c")
                #expect(refused.status == 500)
                let start = "Internal error occurred: encryptedDEKSource with keyID hash \"sha256:"
                #expect(refused["message"]?.string?.hasPrefix(start) == true, "\(refused.text)")
                #expect(try await server.send("GET", Self.secrets + "/b")["data.password"] == Self.password)
                try await plugin.start()
                #expect(try await server.send("GET", "/healthz/kms-providers").text == "ok")
                #expect(try await Self.create(server, "c").status == 201)
                // The key is the same: so is the seed.
                #expect(plugin.state.withLock { $0.encryptedCount } == 1)
            }
            await plugin.stop()
            // A server that starts without its plugin serves what needs no plugin.
            try await Self.run(Self.file(plugin.entry(timeout: "2s")), store: store, clock: clock) { server, _ in
                // Health is told before the server has started, so wait for a request that waits for that.
                _ = try await server.send("GET", "/version")
                #expect(try await server.send("GET", "/livez").text == "ok")
                #expect(try await server.send("GET", "/readyz").status == 500)
                let read = try await server.send("GET", Self.secrets + "/a")
                #expect(read.status == 500)
                #expect(
                    read["message"]?.string == "Internal error occurred: unable to transform key "
                        + "\"/registry/secrets/default/a\": got unexpected nil transformer"
                )
                let written = try await Self.create(server, "d")
                #expect(written["message"] == "Internal error occurred: got unexpected nil transformer")
                #expect(try await server.send("GET", "/api/v1/namespaces").status == 200)
                try await plugin.start()
                clock.advance(by: .seconds(4))
                #expect(try await server.send("GET", "/healthz/kms-providers").text == "ok")
                #expect(try await server.send("GET", Self.secrets + "/a")["data.password"] == Self.password)
            }
        }
    }

    @Test func illnessIsTold() async throws {
        let clock = HandClock()
        try await KeyPlugin.run { one in
            try await KeyPlugin.run("two") { two in
                try await Self.run(Self.file(one.entry(timeout: "3s"), two.entry()), clock: clock) { server, _ in
                    func health(_ change: (inout KeyPlugin.State) -> Void) async throws -> String {
                        one.set { $0 = KeyPlugin.State(keyID: $0.keyID, encryptedCount: $0.encryptedCount) }
                        one.set(change)
                        clock.advance(by: .seconds(21))
                        let answer = try await server.send("GET", "/healthz/kms-providers")
                        if answer.status == 200 { return answer.text }
                        let start = "internal server error: kms-provider-0: "
                        #expect(answer.status == 500)
                        #expect(answer.text.hasPrefix(start))
                        return String(answer.text.dropFirst(start.count))
                    }
                    #expect(try await health { _ in } == "ok")
                    let status = "failed to perform status section of the healthz check for KMS Provider one, error: "
                    let disabled = "rpc error: code = FailedPrecondition desc = key disabled"
                    let failed = try await health { $0.failure = GRPCStatus(.failedPrecondition, "key disabled") }
                    #expect(failed == status + disabled + "\n")
                    // Who asks again at once gets the same, without the plugin being asked.
                    let again = try await server.send("GET", "/healthz/kms-providers").text
                    #expect(again == "internal server error: kms-provider-0: \(disabled)\n")
                    let slow = try await health { $0.hangs = true }
                    #expect(slow == status + "rpc error: code = DeadlineExceeded desc = context deadline exceeded\n")
                    let ill = "kmsv2 Provider one is not healthy, error: "
                    #expect(
                        try await health { $0.healthz = "no quorum" }
                            == ill + "got unexpected healthz status: no quorum\n"
                    )
                    #expect(
                        try await health { state in
                            state.version = "v9"
                            state.keyID = ""
                        } == ill + "[expected KMSv2 API version v2, got v9, "
                            + "got invalid KMSv2 KeyID hash \"\": keyID is empty]\n"
                    )
                    for plugin in [one, two] { plugin.set { $0 = KeyPlugin.State(healthz: "bad") } }
                    clock.advance(by: .seconds(21))
                    let both = try await server.send("GET", "/healthz/kms-providers").text
                    let bad = "is not healthy, error: got unexpected healthz status: bad"
                    #expect(
                        both == "internal server error: [kms-provider-0: kmsv2 Provider one \(bad), "
                            + "kms-provider-1: kmsv2 Provider two \(bad)]\n"
                    )
                }
            }
        }
    }

    @Test func valuesMoveFromPluginToPlugin() async throws {
        try await KeyPlugin.run { one in
            try await KeyPlugin.run("two") { two in
                try await Self.run(Self.file(one.entry(), "{identity: {}}")) { server, file in
                    #expect(try await Self.create(server, "a").status == 201)
                    #expect(try await Self.keyID(server, "a", of: one) == "key-1")
                    // A plugin that is not there changes nothing.
                    await two.stop()
                    try file.write(Self.file(two.entry(timeout: "300ms"), one.entry()))
                    let failure = "apiserver_encryption_config_controller_automatic_reloads_total"
                    try await eventually {
                        let text = try await server.send("GET", "/metrics").text
                        return text.split(separator: "\n").contains {
                            $0.hasPrefix(failure) && $0.hasSuffix(#"status="failure"} 1"#)
                        }
                    }
                    #expect(try await Self.create(server, "b").status == 201)
                    #expect(try await Self.keyID(server, "b", of: one) == "key-1")
                    try await two.start()
                    try file.write(Self.file(two.entry(), one.entry(), "{identity: {}}"))
                    for name in ["a", "b"] {
                        try await eventually { try await Self.keyID(server, name, of: two) == "key-1" }
                        let secret = try await server.send("GET", Self.secrets + "/\(name)")
                        #expect(secret["data.password"] == Self.password)
                    }
                    // And from there into the clear.
                    try file.write(Self.file("{identity: {}}", two.entry()))
                    try await eventually {
                        try await Self.stored(server, "a").starts(with: Array("k8s\0".utf8))
                    }
                }
            }
        }
    }

    /// Sealed by the Python package `cryptography` as kube-apiserver seals: under a seed, or a key, of 32 bytes of 1,
    /// with an info of 7 and nonces of 9.
    @Test(arguments: [
        "CkkHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwcHBwkJCQkJCQkJCQkJCXrHMC+OSlz9T7IvvpC6/Hu8ZphuGCMSVqhZVorZ"
            + "EgVrZXktMRoLc2VhbGVkIHNlZWQiEgoNYS5leGFtcGxlLmNvbRIBeCgB",
        "CikJCQkJCQkJCQkJCQmnYFW8q1Ny4Rc7ODzLYopm4Xv/RAF3wfzPRFocWRIFa2V5LTEaCnNlYWxlZCBrZXk=",
    ])
    func formatsAreThoseOfOthers(sealed: String) throws {
        let object = try KMSV2.EncryptedObject(protobuf: Array(try #require(Data(base64Encoded: sealed))))
        let source = try EnvelopeSource(object)
        #expect(source.keyID == "key-1")
        let key = try EnvelopeKey(source.kind, [UInt8](repeating: 1, count: 32))
        let plain = try key.open(object.encryptedData, context: Array("/registry/secrets/default/a".utf8))
        #expect(plain == Array("correct horse".utf8))
        #expect(throws: (any Error).self) { try key.open(object.encryptedData, context: Array("/other".utf8)) }
        #expect(throws: EncryptionError.self) { try EnvelopeKey(source.kind, [1, 2, 3]) }
    }

    @Test(arguments: [
        ("{kms: {apiVersion: v2, endpoint: 'unix:///a'}}", "kms.name: Required value: name is a mandatory field"),
        ("{kms: {apiVersion: v2, name: 'a:b', endpoint: 'unix:///a'}}", "kms.name: Invalid value: \"a:b\": invalid"),
        ("{kms: {apiVersion: v2, name: a}}", "kms.endpoint: Invalid value: \"\": endpoint is a mandatory field"),
        (
            "{kms: {apiVersion: v2, name: a, endpoint: 'http://a'}}",
            "kms.endpoint: Invalid value: \"http://a\": unsupported scheme \"http\" for KMS provider, only unix"
        ),
        (
            "{kms: {apiVersion: v2, name: a, endpoint: 'unix:///a', timeout: 0s}}",
            "kms.timeout: Invalid value: \"0s\": timeout should be a positive value"
        ),
        (
            "{kms: {apiVersion: v2, name: a, endpoint: 'unix:///a'}}, "
                + "{kms: {apiVersion: v2, name: a, endpoint: 'unix:///b'}}",
            "resources[0].providers[1].kms.name: Invalid value: \"a\": duplicate KMS provider name a"
        ),
        ("{kms: {name: a, endpoint: 'unix:///a'}}", "providers[0].kms: KMSv1 is deprecated"),
    ])
    func wrongEntriesAreRefused(providers: String, message: String) {
        let error = #expect(throws: ConfigurationError.self) {
            try EncryptionConfiguration(yaml: Self.file(providers))
        }
        #expect(error?.description.contains(message) == true, "\(error?.description ?? "")")
    }
}
