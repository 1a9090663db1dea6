import Core
import Identity
import KubernetesAPI
import Testing

@testable import Kubelet

struct PodCertificateTests {
    /// A certificate with the time, in which the wall clock is a day ahead of the steady one.
    private struct Life {
        var now = Instant(nanosecondsSinceEpoch: 0)
        var certificate = PodCertificate(
            CoreV1.PodCertificateProjection {
                $0.signerName = "example.com/s"
                $0.credentialBundlePath = "bundle"
            },
            now: Instant(nanosecondsSinceEpoch: 0)
        )

        var wall: Instant { self.now + .seconds(86_400) }
        var step: PodCertificate.Step? { self.certificate.step(now: self.now, wall: self.wall) }

        /// Goes to the time of the next step, and returns how long that took.
        @discardableResult mutating func wait() throws -> Duration {
            let pause = try #require(self.certificate.dueAt(now: self.now, wall: self.wall)) - self.now
            self.now = self.now + pause
            return pause
        }

        /// Makes the request, and waits until it is to be read. Returns the key.
        @discardableResult mutating func request() throws -> String {
            try #require(self.step == .request)
            let key = try PodKey(.p256)
            self.certificate.nextKey = key
            self.certificate.didRequest(name: "req-1", now: self.now)
            try self.wait()
            try #require(self.step == .read("req-1"))
            return key.pem
        }

        @discardableResult mutating func read(_ answer: String?, refreshSeconds: Int = 1800) -> PodEvent? {
            var request = CertificatesV1.PodCertificateRequest()
            request.metadata.namespace = "ns"
            request.metadata.name = "req-1"
            if let answer {
                var condition = MetaV1.Condition()
                condition.type = answer
                condition.reason = "Policy"
                request.status.conditions = [condition]
            }
            request.status.certificateChain = "subject=a\n" + PodCertificateTests.chain
            request.status.beginRefreshAt = MetaV1.Time(self.wall + .seconds(refreshSeconds))
            request.status.notAfter = MetaV1.Time(self.wall + .seconds(3600))
            return self.certificate.didRead(request, jitter: .seconds(60), now: self.now, wall: self.wall)
        }
    }

    private static let chain = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n"

    @Test func aRenewalKeepsTheOldFilesUntilItIsIssued() throws {
        var life = Life()
        let first = try life.request()
        life.read("Issued")
        #expect(try life.certificate.files().map(\.text) == [first + Self.chain])
        let pause = try life.wait()
        #expect(pause > .seconds(1859) && pause <= .seconds(1860))
        let second = try life.request()
        life.read(nil)
        life.certificate.didFail(OperationError("connection refused"), now: life.now)
        #expect(try life.certificate.files().map(\.text) == [first + Self.chain])
        #expect(!life.certificate.awaitsFirst)
        life.read("Issued")
        #expect(try life.certificate.files().map(\.text) == [second + Self.chain])
    }

    @Test func aSilentSignerIsNamedAndAskedAgainOnceTheRequestIsGone() throws {
        var life = Life()
        try life.request()
        life.read(nil)
        #expect(life.step == nil && life.certificate.awaitsFirst)
        let error = #expect(throws: OperationError.self) { try life.certificate.files() }
        #expect(error?.description.contains(#"the signer "example.com/s" has not answered"#) == true)
        #expect(life.certificate.didRead(nil, jitter: .zero, now: life.now, wall: life.wall) == nil)
        try life.wait()
        #expect(life.step == .request)
    }

    @Test(arguments: [("Denied", "denied", "was denied"), ("Failed", "failed", "failed")])
    func aRejectionIsFinal(answer: String, state: String, words: String) throws {
        var life = Life()
        try life.request()
        let event = life.read(answer)
        #expect(event == .warning(answer, #"PodCertificateRequest ns/req-1 \#(words), reason="Policy", message="""#))
        #expect(life.certificate.dueAt(now: life.now, wall: life.wall) == nil)
        #expect(life.certificate.metricState(wall: life.wall) == state)
        #expect(throws: OperationError.self) { try life.certificate.files() }
    }

    @Test func aLateRenewalIsReportedOnce() throws {
        var life = Life()
        try life.request()
        life.read("Issued")
        for (seconds, reasons, state) in [
            (2400, [], "fresh"), (2500, ["CertificateOverdueForRefresh"], "overdue_for_refresh"),
            (3500, [], "overdue_for_refresh"), (3700, ["CertificateExpired"], "expired"), (9000, [], "expired"),
        ] {
            let wall = life.wall + .seconds(seconds)
            let events = life.certificate.takeWarnings(wall: wall)
            #expect(events.map(\.reason) == reasons)
            #expect(life.certificate.metricState(wall: wall) == state)
        }
    }

    @Test func theCertificateOfAnEarlierKubeletExpiresToo() throws {
        var life = Life()
        let kept = try CertificateAuthority(commonName: "c", now: life.wall, validity: .seconds(3600))
        let text = kept.privateKeyPEM + "\n" + kept.certificatePEM
        life.certificate = PodCertificate(life.certificate.projection, keptPEM: text, now: life.now)
        let events = [3500, 3700, 3800].map { life.certificate.takeWarnings(wall: life.wall + .seconds($0)) }
        #expect(events.map { $0.map(\.reason) } == [[], ["CertificateExpired"], []])
        life.now = life.now + .seconds(3800)
        try life.request()
        life.read("Issued")
        #expect(life.certificate.metricState(wall: life.wall) == "fresh")
    }

    @Test func aClockThatIsFarAheadCausesNoFloodOfRequests() throws {
        var life = Life()
        var pause = Duration.zero
        for _ in 0..<8 {
            try life.request()
            life.read("Issued", refreshSeconds: -7200)
            pause = try life.wait()
        }
        #expect(pause == .seconds(60))
    }
}
