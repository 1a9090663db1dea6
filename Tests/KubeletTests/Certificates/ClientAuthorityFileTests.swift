import Core
import Linux
import Logging
import Testing
import Transport

@testable import Kubelet

/// The rotation of the CA of the kubelet's clients.
@Suite(.timeLimit(.minutes(1))) struct ClientAuthorityFileTests {
    @Test func aRefusedBundleDoesNotHoldUpTheNext() async throws {
        let directory = "/tmp/martlet-kubelet-\(UInt64.random(in: 0...UInt64.max))"
        try Files.makeDirectories(directory)
        defer { try? Files.removeTree(directory) }
        let file = ClientAuthorityFile(
            path: directory + "/ca.crt",
            tls: TLSServerConfiguration(certificateChainPEM: "", privateKeyPEM: "", clientCAPEM: "old"),
            clock: SystemWallClock(),
            logger: Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
        )
        try Files.replace(file.path, with: Array("broken".utf8), durable: false)
        let (bundles, offer) = AsyncStream.makeStream(of: String?.self)
        let following = Task {
            await file.follow {
                offer.yield($0.clientCAPEM)
                if $0.clientCAPEM == "broken" { throw OperationError("no certificate") }
            }
        }
        defer { following.cancel() }
        #expect(await bundles.contains("broken"))
        try Files.replace(file.path, with: Array("new".utf8), durable: false)
        #expect(await bundles.contains("new"))
    }
}
