import Crypto
import Foundation
import Logging
import RPC
import RPCMessages
import Synchronization
import TestSupport
import Testing
import Transport
import Wire

/// A key management plugin (KMS v2) on a unix socket, which can change its key, be ill, and be away.
final class KeyPlugin: Sendable {
    struct State {
        var keyID = "key-1"
        var healthz = "ok"
        var version = "v2"
        var failure: GRPCStatus?
        var hangs = false
        var encryptedCount = 0
        var decryptedCount = 0
    }

    let name: String
    let socket: String
    let state = Mutex(State())
    private let running = Mutex<Task<Void, any Error>?>(nil)

    private init(_ name: String) {
        self.name = name
        self.socket = FileManager.default.temporaryDirectory.path + "/kms-\(UUID().uuidString).sock"
    }

    /// Runs `body` beside a plugin that serves already.
    static func run(_ name: String = "one", _ body: (KeyPlugin) async throws -> Void) async throws {
        let plugin = KeyPlugin(name)
        try await plugin.start()
        let outcome: Result<Void, any Error>
        do {
            outcome = .success(try await body(plugin))
        } catch {
            outcome = .failure(error)
        }
        await plugin.stop()
        try? FileManager.default.removeItem(atPath: plugin.socket)
        try outcome.get()
    }

    func start() async throws {
        let router = GRPCRouter()
        router.register(KMSV2.KeyManagementService.status) { _, _ in
            let state = try await self.turn { $0 }
            return KMSV2.StatusResponse {
                $0.version = state.version
                $0.healthz = state.healthz
                $0.keyId = state.keyID
            }
        }
        router.register(KMSV2.KeyManagementService.encrypt) { request, _ in
            let state = try await self.turn { state in
                state.encryptedCount += 1
                return state
            }
            let box = try AES.GCM.seal(request.plaintext, using: Self.key(state.keyID))
            return KMSV2.EncryptResponse {
                $0.ciphertext = Array(box.nonce) + Array(box.ciphertext) + Array(box.tag)
                $0.keyId = state.keyID
                $0.annotations = ["plugin.example.com": Array(self.name.utf8)]
            }
        }
        router.register(KMSV2.KeyManagementService.decrypt) { request, _ in
            _ = try await self.turn { state in
                state.decryptedCount += 1
                return state
            }
            guard request.annotations == ["plugin.example.com": Array(self.name.utf8)] else {
                throw GRPCStatus(.invalidArgument, "the annotations are not those of this plugin")
            }
            let box = try AES.GCM.SealedBox(combined: request.ciphertext)
            let plain = Array(try AES.GCM.open(box, using: Self.key(request.keyId)))
            return KMSV2.DecryptResponse { $0.plaintext = plain }
        }
        let server = try HTTPServer(
            addresses: [.unix(path: self.socket)],
            logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() },
            handler: router
        )
        try await server.bind()
        self.running.withLock { $0 = Task { try await server.run() } }
    }

    /// The plugin's process ends.
    func stop() async {
        let task = self.running.withLock { running in
            defer { running = nil }
            return running
        }
        task?.cancel()
        _ = await task?.result
        try? FileManager.default.removeItem(atPath: self.socket)
    }

    func set(_ change: (inout State) -> Void) { self.state.withLock { change(&$0) } }

    private func turn(_ body: @Sendable (inout State) -> State) async throws -> State {
        let state = self.state.withLock { body(&$0) }
        if state.hangs { try await untilCancelled() }
        if let failure = state.failure { throw failure }
        return state
    }

    private static func key(_ id: String) -> SymmetricKey {
        SymmetricKey(data: SHA256.hash(data: Array(id.utf8)))
    }

    /// The entry of an EncryptionConfiguration.
    func entry(timeout: String = "30s") -> String {
        "{kms: {apiVersion: v2, name: \(self.name), endpoint: 'unix://\(self.socket)', timeout: \(timeout)}}"
    }
}
