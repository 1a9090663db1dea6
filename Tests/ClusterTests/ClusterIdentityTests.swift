import Core
import Foundation
import Identity
import KubernetesClient
import Logging
import TestSupport
import Testing
import Transport

@testable import ClusterPKI
@testable import Node
@testable import NodeConfiguration
@testable import Reporting
@testable import Supervision

/// A cluster's certificates through years, wrong clocks and lost files.
struct ClusterIdentityTests {
    private static let day = Duration.seconds(86_400)
    private static let start = Instant(nanosecondsSinceEpoch: 1_800_000_000 * 1_000_000_000)

    /// A cluster's files in a directory that is removed at the end.
    private struct Files {
        let options: ClusterOptions
        var pki: String { "\(self.options.dataDirectory)/pki" }

        func start(_ now: Instant) async throws -> ClusterIdentity {
            let logger = Logger(label: "test") { _ in SwiftLogNoOpLogHandler() }
            let identity = try await ClusterIdentity.prepare(self.options, now: now, logger: logger)
            try identity.writeKubeconfig()
            return identity
        }

        func remove(_ names: String...) throws {
            for name in names { try FileManager.default.removeItem(atPath: "\(self.pki)/\(name)") }
        }

        func write(_ pair: KeyPair, _ name: String) throws {
            try pair.write(certificatePath: "\(self.pki)/\(name).crt", keyPath: "\(self.pki)/\(name).key")
        }
    }

    private static func with(_ body: (Files) async throws -> Void) async throws {
        let directory = FileManager.default.temporaryDirectory.appending(path: "martlet-\(UUID().uuidString)").path
        defer { try? FileManager.default.removeItem(atPath: directory) }
        let ranges = try (#require(CIDR("10.244.0.0/16")), #require(CIDR("10.96.0.0/12")))
        var options = ClusterOptions(
            nodeName: "n1",
            nodeAddress: "192.0.2.1",
            podRange: ranges.0,
            serviceRange: ranges.1
        )
        options.dataDirectory = directory
        options.kubeconfig = "\(directory)/kubeconfig"
        try await body(Files(options: options))
    }

    /// Whether an API server with this identity knows the clients of it by their certificates.
    private static func isWhole(_ identity: ClusterIdentity, at now: Instant) -> Bool {
        ClusterCertificate.all.allSatisfy { certificate in
            let authority = identity.authority(certificate.authority)
            guard authority.notBefore <= now, now <= authority.notAfter else { return false }
            return authority.flaw(
                of: identity.certificate(certificate).pair,
                for: certificate.profile(identity.options),
                at: now
            ) == nil
        }
    }

    private static func serial(_ identity: ClusterIdentity) -> [String] {
        ClusterCertificate.all.map { identity.certificate($0).current.chainPEM }
    }

    @Test func certificatesAreRenewedAfterTwoThirdsOfTheirLife() async throws {
        try await Self.with { files in
            let identity = try await files.start(Self.start)
            let first = Self.serial(identity)
            #expect(identity.tend(now: Self.start + Self.day * 240).isEmpty)
            #expect(Self.serial(identity) == first)
            _ = identity.tend(now: Self.start + Self.day * 245)
            let second = Self.serial(identity)
            #expect(zip(first, second).allSatisfy { $0 != $1 })
            // A restart finds the same.
            #expect(Self.serial(try await files.start(Self.start + Self.day * 246)) == second)
            // Also when nobody looked for years, as on a machine that was switched off.
            _ = identity.tend(now: Self.start + Self.day * 2000)
            #expect(Self.isWhole(identity, at: Self.start + Self.day * 2000))
        }
    }

    @Test func theKubeconfigHoldsTheNewCertificateAndWhatOthersPutIn() async throws {
        try await Self.with { files in
            let identity = try await files.start(Self.start)
            let path = files.options.kubeconfig
            var config = try Kubeconfig(path: path)
            config.contexts["kubernetes-admin@martlet"]?.namespace = "shop"
            config.users["jane"] = .init(token: "t")
            try config.write(to: path)
            _ = identity.tend(now: Self.start + Self.day * 300)
            let renewed = try Kubeconfig(path: path)
            #expect(try renewed.connection().clientKeyPair == identity.certificate(.administrator).pair)
            #expect(try renewed.connection().namespace == "shop")
            #expect(renewed.users["jane"]?.token == "t")
            try FileManager.default.removeItem(atPath: path)
            _ = identity.tend(now: Self.start + Self.day * 301)
            #expect(try Kubeconfig(path: path).connection().clientKeyPair != nil)
        }
    }

    /// Certificates of an authority that is gone open nothing: 401 for everybody, the administrator included.
    @Test func leavesOfAReplacedAuthorityAreIssuedAnew() async throws {
        try await Self.with { files in
            let first = try await files.start(Self.start)
            try files.remove("ca.crt", "ca.key")
            let second = try await files.start(Self.start)
            #expect(first.authority.certificatePEM != second.authority.certificatePEM)
            #expect(Self.isWhole(second, at: Self.start))
            #expect(first.certificate(.store).current.chainPEM == second.certificate(.store).current.chainPEM)
        }
    }

    @Test func aLeafWhoseKeyHasAWrongBitIsIssuedAnew() async throws {
        try await Self.with { files in
            let sound = try await files.start(Self.start).certificate(.apiServer).pair
            let lines = sound.privateKeyPEM.split(separator: "\n").map(String.init)
            var der = try #require(Data(base64Encoded: lines.dropFirst().dropLast().joined()))
            // The key ends with a copy of its public point.
            der[der.count - 1] ^= 1
            let body = der.base64EncodedString(options: [.lineLength64Characters, .endLineWithLineFeed])
            let flipped = [lines[0], body, lines[lines.count - 1]].joined(separator: "\n") + "\n"
            try files.write(KeyPair(certificatePEM: sound.certificatePEM, privateKeyPEM: flipped), "apiserver")
            let pair = try await files.start(Self.start).certificate(.apiServer).pair
            try RenewableCertificate(chainPEM: "", privateKeyPEM: "").renew(pair)
        }
    }

    @Test func anAuthorityWithoutItsKeyIsRefusedWithARemedy() async throws {
        try await Self.with { files in
            _ = try await files.start(Self.start)
            try files.remove("ca.key")
            let error = await #expect(throws: BootstrapError.self) { try await files.start(Self.start) }
            let text = error?.message ?? ""
            #expect(text.hasPrefix("\(files.pki)/ca.key is missing"))
            #expect(text.contains("Restore it from a backup, or delete \(files.pki)/ca.crt"))
            try "nonsense".write(toFile: "\(files.pki)/ca.key", atomically: true, encoding: .utf8)
            let other = await #expect(throws: BootstrapError.self) { try await files.start(Self.start) }
            #expect(other?.message.hasPrefix("\(files.pki)/ca.crt and \(files.pki)/ca.key: ") == true)
        }
    }

    /// How authorities come about that Martlet has not made.
    enum ForeignAuthority: String, CaseIterable, Sendable {
        case kubeadm = """
            openssl genrsa -traditional -out ca.key 2048
            openssl req -x509 -key ca.key -subj /CN=kubernetes -days 3650 -out ca.crt
            """
        case otherCurve = """
            openssl ecparam -name secp384r1 -genkey -noout -out ca.key
            openssl req -x509 -key ca.key -subj /CN=other -days 3650 -out ca.crt
            """
        case intermediate = """
            openssl req -x509 -newkey rsa:2048 -nodes -keyout root.key -subj /CN=root -days 3650 -out root.crt
            openssl req -newkey rsa:2048 -nodes -keyout ca.key -subj /CN=company -out ca.csr
            printf '%s\\n' basicConstraints=critical,CA:TRUE subjectKeyIdentifier=01:02:03:04 >ext
            openssl x509 -req -in ca.csr -CA root.crt -CAkey root.key -set_serial 2 -extfile ext -days 300 -out ca.crt
            cat root.crt >>ca.crt
            """
    }

    @Test(.needs("/usr/bin/openssl"), arguments: ForeignAuthority.allCases)
    func authoritiesOfOthersSign(_ foreign: ForeignAuthority) async throws {
        try await Self.with { files in
            try FileManager.default.createDirectory(atPath: files.pki, withIntermediateDirectories: true)
            try Self.shell(foreign.rawValue, in: files.pki)
            let now = SystemWallClock().now()
            let identity = try await files.start(now)
            #expect(Self.isWhole(identity, at: now))
            try Self.shell("openssl verify -CAfile ca.crt apiserver.crt admin.crt kubelet.crt", in: files.pki)
            // So are those that nodes and users ask for.
            let profile = CertificateProfile(commonName: "jane", usages: [.client])
            let key = try CertificateRequest.makeKey()
            let request = try CertificateRequest(pem: CertificateRequest.make(profile, privateKeyPEM: key))
            let signed = try identity.authority.sign(request, usages: [.client], now: now, validity: .seconds(86_400))
            try KeyFile.write(signed, to: "\(files.pki)/jane.crt", mode: 0o644)
            try Self.shell("openssl verify -CAfile ca.crt jane.crt", in: files.pki)
            guard foreign == .intermediate else { return }
            // Who else but the company could renew it?
            let notices = identity.tend(now: now)
            #expect(notices.count == 1 && notices[0].hasSuffix("have it renewed by its issuer"))
            await #expect(throws: BootstrapError.self) { try await files.start(now + Self.day * 301) }
            try Self.shell("openssl x509 -in ca.crt -out own.crt; mv own.crt ca.crt", in: files.pki)
            let error = await #expect(throws: BootstrapError.self) { try await files.start(now) }
            #expect(error?.message.contains("append its issuer's certificate to the file") == true)
        }
    }

    private static func shell(_ script: String, in directory: String) throws {
        let process = Process()
        process.executableURL = URL(filePath: "/bin/bash")
        process.arguments = ["-ec", script]
        process.currentDirectoryURL = URL(filePath: directory)
        process.standardOutput = FileHandle.nullDevice
        process.standardError = FileHandle.nullDevice
        try process.runUnblocked()
        process.waitUntilExit()
        #expect(process.terminationStatus == 0, "\(script)")
    }

    @Test func aLostCertificateOfAnAuthorityIsMadeFromItsKey() async throws {
        try await Self.with { files in
            let first = try await files.start(Self.start)
            try files.remove("ca.crt")
            let second = try await files.start(Self.start)
            #expect(Self.serial(second) == Self.serial(first))
        }
    }

    @Test func aLostServiceAccountKeyIsReplacedOnlyOnRequest() async throws {
        try await Self.with { files in
            _ = try await files.start(Self.start)
            try files.remove("sa.key")
            let error = await #expect(throws: BootstrapError.self) { _ = try await files.start(Self.start) }
            #expect(error?.message.contains("sa.key is missing") == true)
            try files.remove("sa.pub")
            _ = try await files.start(Self.start)
            #expect(try KeyFile.read("\(files.pki)/sa.key") != nil)
        }
    }

    /// Seconds by which the clock of the first start is wrong: minutes ahead, decades ahead, 1970, 2010.
    @Test(arguments: [360, 50 * 31_557_600, -1_799_999_990, -535_000_000])
    func aFirstStartWithAWrongClockHeals(error: Int) async throws {
        try await Self.with { files in
            let wrong = Self.start + .seconds(error)
            let identity = try await files.start(wrong)
            #expect(try Self.isValid(identity, at: wrong))
            // The clock is set while the cluster runs: within seconds all is as it should be, by the same authority.
            var renewal = CertificateRenewal(identity)
            renewal.look(now: wrong)
            renewal.look(now: Self.start)
            #expect(Self.isWhole(identity, at: Self.start))
            let next = try await files.start(Self.start)
            #expect(next.authority.certificatePEM == identity.authority.certificatePEM)
            #expect(Self.serial(next) == Self.serial(identity))
        }
    }

    private static func isValid(_ identity: ClusterIdentity, at now: Instant) throws -> Bool {
        try ClusterCertificate.all.allSatisfy {
            try X509Certificate(pem: identity.certificate($0).current.chainPEM).isValid(at: now)
        }
    }

    /// What earlier versions made by a clock that was ahead or in 1970: an authority that is not valid now.
    @Test(arguments: [Self.start + .seconds(1000), Instant(nanosecondsSinceEpoch: 0)])
    func anAuthorityOfAWrongClockIsRenewedWithItsKey(made: Instant) async throws {
        try await Self.with { files in
            let old = try CertificateAuthority(commonName: "martlet-ca", now: made)
            try files.write(KeyPair(certificatePEM: old.certificatePEM, privateKeyPEM: old.privateKeyPEM), "ca")
            let identity = try await files.start(Self.start)
            #expect(Self.isWhole(identity, at: Self.start))
            #expect(identity.authority.privateKeyPEM == old.privateKeyPEM)
        }
    }

    @Test func lostFilesAreWrittenBackWhileTheClusterRuns() async throws {
        try await Self.with { files in
            let identity = try await files.start(Self.start)
            let before = Self.serial(identity)
            try files.remove("ca.crt", "ca.key", "etcd/ca.key", "apiserver.crt", "scheduler.key", "scheduler.crt")
            #expect(identity.tend(now: Self.start).isEmpty)
            #expect(Self.serial(identity) == before)
            #expect(Self.serial(try await files.start(Self.start)) == before)
        }
    }

    /// A look skips the verification while nothing has changed, and only then.
    @Test func aLookNoticesChangedFilesAndPassedTime() async throws {
        try await Self.with { files in
            let identity = try await files.start(Self.start)
            var renewal = CertificateRenewal(identity)
            for path in ["\(files.pki)/etcd/ca.key", "\(files.pki)/scheduler.crt", files.options.kubeconfig] {
                renewal.look(now: Self.start)
                let text = try #require(try KeyFile.read(path))
                // The second time the files are as they were before the last look.
                for _ in 1...2 {
                    try FileManager.default.removeItem(atPath: path)
                    renewal.look(now: Self.start)
                    #expect(try KeyFile.read(path) == text, "\(path)")
                }
            }
            // Overwritten in place.
            let key = try #require(try KeyFile.read("\(files.pki)/admin.key"))
            renewal.look(now: Self.start)
            try "broken".write(toFile: "\(files.pki)/admin.key", atomically: false, encoding: .utf8)
            renewal.look(now: Self.start)
            #expect(try KeyFile.read("\(files.pki)/admin.key") == key)
            renewal.look(now: Self.start)
            let before = Self.serial(identity)
            renewal.look(now: Self.start + Self.day * 300)
            #expect(zip(before, Self.serial(identity)).allSatisfy { $0 != $1 })
        }
    }

    @Test func oneFailureHoldsUpNothingElse() async throws {
        try await Self.with { files in
            let identity = try await files.start(Self.start)
            let before = Self.serial(identity)
            let broken = ["ca.crt", "scheduler.crt"].map { "\(files.pki)/\($0)" } + [files.options.kubeconfig]
            for path in broken {
                try FileManager.default.removeItem(atPath: path)
                try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: false)
            }
            let notices = identity.tend(now: Self.start + Self.day * 300)
            #expect(notices.count == 2, "\(notices)")
            #expect(zip(notices, [broken[0], broken[2]]).allSatisfy { $0.contains($1) }, "\(notices)")
            #expect(zip(before, Self.serial(identity)).allSatisfy { $0 != $1 })
        }
    }

    @Test func theEndOfAnAuthorityIsToldAYearBefore() async throws {
        try await Self.with { files in
            let identity = try await files.start(Self.start)
            #expect(identity.tend(now: Self.start + Self.day * 9 * 364).isEmpty)
            let notices = identity.tend(now: Self.start + Self.day * (9 * 365 + 1))
            #expect(notices.count == 3)
            #expect(notices.first == "\(files.pki)/ca.crt expires on 2037-01-12T08:00:00Z: the next start renews it")
            let next = try await files.start(Self.start + Self.day * (9 * 365 + 1))
            #expect(next.authority.privateKeyPEM == identity.authority.privateKeyPEM)
            #expect(next.tend(now: Self.start + Self.day * (9 * 365 + 2)).isEmpty)
            // An authority that another one stands in for while the cluster runs counts from the next start.
            let other = try CertificateAuthority(commonName: "other", now: Self.start)
            try files.write(KeyPair(certificatePEM: other.certificatePEM, privateKeyPEM: other.privateKeyPEM), "ca")
            #expect(identity.tend(now: Self.start).first?.contains("ca.crt was replaced") == true)
        }
    }

    @Test(arguments: ["ca.crt", "ca.key"], ["", "junk"])
    func anAuthorityFileWithoutPEMIsRestored(name: String, text: String) async throws {
        try await Self.with { files in
            let identity = try await files.start(Self.start)
            let path = "\(files.pki)/\(name)"
            let before = try KeyFile.read(path)
            try KeyFile.update(path, with: text)
            #expect(identity.tend(now: Self.start) == [])
            #expect(try KeyFile.read(path) == before)
        }
    }

    @Test func aLostKeyIsRestoredBesideAnEditedCertificate() async throws {
        try await Self.with { files in
            let identity = try await files.start(Self.start)
            let other = try CertificateAuthority(commonName: "other", now: Self.start)
            let bundle = identity.authority.certificatePEM + other.certificatePEM
            try KeyFile.update("\(files.pki)/ca.crt", with: bundle)
            try files.remove("ca.key")
            #expect(identity.tend(now: Self.start) == [])
            #expect(try KeyFile.read("\(files.pki)/ca.key") == identity.authority.privateKeyPEM)
            #expect(try KeyFile.read("\(files.pki)/ca.crt") == bundle)
        }
    }

    @Test(arguments: [false, true]) func halfAReplacedAuthorityIsToldAndKept(removesCertificate: Bool) async throws {
        try await Self.with { files in
            let identity = try await files.start(Self.start)
            let key = try CertificateAuthority(commonName: "other", now: Self.start).privateKeyPEM
            try KeyFile.update("\(files.pki)/ca.key", with: key)
            if removesCertificate { try files.remove("ca.crt") }
            #expect(identity.tend(now: Self.start).first?.contains("the key does not match") == true)
            #expect(try KeyFile.read("\(files.pki)/ca.key") == key)
        }
    }

    @Test func filesOfAComponentAreReadAnew() throws {
        let directory = FileManager.default.temporaryDirectory.appending(path: "martlet-\(UUID().uuidString)").path
        defer { try? FileManager.default.removeItem(atPath: directory) }
        let certificate = "\(directory)/tls.crt"
        let key = "\(directory)/tls.key"
        let authority = try CertificateAuthority(commonName: "test", now: Self.start)
        let pairs = try ["a", "b"].map { name in
            try authority.issue(CertificateProfile(commonName: name, usages: [.client]), now: Self.start)
        }
        try pairs[0].write(certificatePath: certificate, keyPath: key)
        let files = CertificateFiles(Logger(label: "test") { _ in SwiftLogNoOpLogHandler() })
        let shown = try files.certificate((certificate, "--cert-file"), key: (key, "--key-file"))
        #expect(shown.pair == pairs[0])
        // One file is there before the other.
        try KeyFile.write(pairs[1].certificatePEM, to: certificate, mode: 0o644)
        files.check()
        #expect(shown.pair == pairs[0])
        try KeyFile.write(pairs[1].privateKeyPEM, to: key, mode: 0o600)
        files.check()
        #expect(shown.pair == pairs[1])
    }
}
