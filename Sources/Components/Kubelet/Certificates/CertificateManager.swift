internal import Core
internal import Identity
internal import KubernetesClient
internal import Logging
internal import Logs
internal import Synchronization

/// Manages one of the kubelet's certificates: requests it if there is none, and rotates it before it expires or once
/// its file is lost.
///
/// State: `Mutex`.
final class CertificateManager: Sendable {
    /// The certificate to request, and the store to keep it in.
    struct Plan: Sendable {
        var profile: CertificateProfile
        var signer: CertificateRequester.Signer
        var store: CertificateStore
    }

    private let plan: Plan
    private let requester: CertificateRequester
    /// Used instead of `requester` when the current certificate is no longer valid for authentication.
    private let fallback: CertificateRequester?
    private let clock: any WallClock
    private let logger: Logger
    /// Called with every new certificate.
    private let didChange: @Sendable (KeyPair) throws -> Void
    /// The certificate in use, and whether it has been in the store.
    private let state: Mutex<(pair: KeyPair?, wasStored: Bool)>

    /// The longest sleep between checks, because the clock may jump and the machine may be suspended.
    private static let lookInterval = Duration.seconds(60)

    /// - Parameter initial: the certificate to use until the store has one.
    init(
        _ plan: Plan,
        requester: CertificateRequester,
        fallback: CertificateRequester? = nil,
        initial: KeyPair? = nil,
        logger: Logger,
        didChange: @escaping @Sendable (KeyPair) throws -> Void
    ) {
        self.plan = plan
        self.requester = requester
        self.fallback = fallback
        self.clock = requester.clock
        self.logger = logger
        self.didChange = didChange
        let stored = plan.store.current()
        self.state = Mutex((stored ?? initial, stored != nil))
    }

    /// The certificate as it is now.
    var current: KeyPair? { self.state.withLock { $0.pair } }

    /// Rotates until cancelled.
    func run() async {
        let registry = self.requester.client.metrics
        let isClient = self.plan.signer == .client
        registry.reportKubeletCertificate(isClient ? "client" : "server", clock: self.clock) { [weak self] in
            self?.current?.certificatePEM
        }
        let failures = registry.counter(
            "kubelet_\(isClient ? "certificate_manager_client" : "server")_expiration_renew_errors",
            help: "Failed attempts to renew the certificate."
        )
        var deadline = self.deadline()
        var backoff = Backoff(first: .seconds(2), max: .seconds(128))
        while !Task.isCancelled {
            let now = self.clock.now()
            let rest = (deadline ?? now) - now
            // The pair in memory is not written again, since an operator may have removed the file to get a new key.
            let isLost = self.state.withLock { $0.wasStored } && self.plan.store.current() == nil
            guard rest <= .zero || isLost || !self.isKnown(at: now) else {
                try? await Loop.rest { try await self.clock.sleep(for: min(rest, Self.lookInterval)) }
                continue
            }
            do {
                try await self.rotate()
                deadline = self.deadline()
                guard self.isKnown(at: self.clock.now()) else {
                    throw OperationError("the certificate is not valid now: clock skew between node and control plane")
                }
                backoff.reset()
                self.logger.succeeded(to: "request certificate", self.plan.signer.rawValue)
            } catch {
                guard !Task.isCancelled else { return }
                failures.add()
                self.logger.failed(
                    to: "request certificate",
                    self.plan.signer.rawValue,
                    cause: error,
                    logAfter: .zero,
                    holdsUpLoop: true
                )
                try? await self.clock.sleep(for: backoff.next())
            }
        }
    }

    /// Gets a certificate for a new key.
    func rotate() async throws {
        let key = try CertificateRequest.makeKey()
        let requester = self.isKnown(at: self.clock.now()) ? self.requester : self.fallback ?? self.requester
        let certificate = try await requester.certificate(
            self.plan.profile,
            privateKeyPEM: key,
            from: self.plan.signer
        )
        let pair = KeyPair(certificatePEM: certificate, privateKeyPEM: key)
        try self.plan.store.put(pair, now: self.clock.now())
        self.state.withLock { $0 = (pair, true) }
        try self.didChange(pair)
        self.logger.info("certificate issued", metadata: ["signer": "\(self.plan.signer.rawValue)"])
    }

    /// True if the certificate, if there is one, is valid: neither expired nor issued by a clock that was ahead.
    private func isKnown(at now: Instant) -> Bool {
        self.current.flatMap { try? X509Certificate(pem: $0.certificatePEM) }?.isValid(at: now) ?? true
    }

    /// The rotation deadline; nil when rotation is due now.
    private func deadline() -> Instant? {
        guard let pair = self.current, let certificate = try? X509Certificate(pem: pair.certificatePEM),
            CertificateRotation.matches(certificate, self.plan.profile)
        else { return nil }
        return CertificateRotation.deadline(of: certificate, random: .random(in: 0...1))
    }
}

/// The rules for when to rotate a certificate. Pure.
enum CertificateRotation {
    /// Returns a time about 70% to 90% into the certificate's lifetime, chosen by `random` (0 to 1), so that nodes that
    /// were created together do not all rotate at once.
    static func deadline(of certificate: X509Certificate, random: Double) -> Instant {
        let life = certificate.notAfter - certificate.notBefore
        return certificate.notBefore + life * (0.7 * (1 + 0.3 * random))
    }

    /// True if a certificate's identity matches the current profile.
    static func matches(_ certificate: X509Certificate, _ profile: CertificateProfile) -> Bool {
        certificate.commonName == profile.commonName
            && certificate.organizations.sorted() == profile.organizations.sorted()
            && Set(profile.dnsNames).isSubset(of: certificate.dnsNames)
            && Set(profile.ipAddresses).isSubset(of: certificate.ipAddresses)
    }
}
