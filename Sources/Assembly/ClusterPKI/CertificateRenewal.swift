internal import Core
internal import Linux
internal import Logging
package import NodeConfiguration
internal import StateFiles

/// Renews the cluster's certificates while it runs, and restores their files and those of the CAs if they are lost.
package struct CertificateRenewal {
    private static let intervalMax = Duration.seconds(20)
    /// The longest time for which unchanged certificates are not verified again.
    private static let verificationInterval = Duration.seconds(3600)
    private static let noticeInterval = Duration.seconds(86_400)

    private let identity: ClusterIdentity
    private var notices: [String] = []
    private var noticesAt: Instant?
    /// The time of the last verification, and the versions of the files then. It is nil if the files changed during the
    /// verification, for example because they were restored.
    private var verified: (at: Instant, files: [FileVersion?])?

    package init(_ identity: ClusterIdentity) { self.identity = identity }

    /// Checks the certificates periodically until the task is cancelled, and calls `didLook` after each check.
    package func run(clock: any WallClock, didLook: () -> Void) async {
        var renewal = self
        while (try? await clock.tick(every: Self.interval(for: self.identity.options))) != nil {
            renewal.look(now: clock.now())
            didLook()
        }
    }

    /// Returns an interval that allows several checks in the last third of a certificate's validity.
    package static func interval(for options: ClusterOptions) -> Duration {
        min(Self.intervalMax, options.certificateValidity / 24)
    }

    /// Checks the certificates once. Logs new warnings immediately, and repeats all warnings once a day.
    mutating func look(now: Instant) {
        let files = self.files
        guard self.needsVerification(of: files, now: now) else { return }
        let notices = self.identity.tend(now: now)
        self.verified = files == self.files ? (now, files) : nil
        let isDue = self.noticesAt.map { now < $0 || now >= $0 + Self.noticeInterval } ?? true
        if isDue { self.noticesAt = now }
        for notice in notices where isDue || !self.notices.contains(notice) {
            self.identity.logger.warning("certificates need attention", metadata: ["reason": "\(notice)"])
        }
        self.notices = notices
    }

    private var files: [FileVersion?] {
        (self.identity.paths + [NodePlacement(self.identity.options).publishedNames?.path].compactMap(\.self)).map(
            FileVersion.init(of:)
        )
    }

    /// False if the last verification is recent, found all well, and no file has changed since.
    private func needsVerification(of files: [FileVersion?], now: Instant) -> Bool {
        guard let verified, self.notices.isEmpty, files == verified.files else { return true }
        let ageMax = min(Self.verificationInterval, self.identity.options.certificateValidity / 48)
        return now < verified.at || now - verified.at >= ageMax
    }
}
