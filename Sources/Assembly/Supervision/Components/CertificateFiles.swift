internal import Core
package import Identity
internal import KubernetesClient
package import Logging
internal import Synchronization
package import Transport

/// The certificates that a component was given as files, which are reloaded when they change. State: `Mutex`.
package final class CertificateFiles: Sendable {
    private struct Followed {
        let certificate: RenewableCertificate
        let read: @Sendable () throws -> KeyPair
        /// The error from the last read of the files; reported once.
        var problem: String?
    }

    private static let interval = Duration.seconds(5)

    private let logger: Logger
    private let followed = Mutex<[Followed]>([])

    /// Starts without any files. Failures to reload one are reported to the logger.
    package init(_ logger: Logger) { self.logger = logger }

    /// Loads the certificate and the key that two flags name, and follows their changes. Errors name the flag.
    package func certificate(
        _ certificate: (path: String?, flag: String),
        key: (path: String?, flag: String)
    ) throws -> RenewableCertificate {
        try self.follow {
            KeyPair(
                certificatePEM: try RequiredFile.read(certificate.path, flag: certificate.flag),
                privateKeyPEM: try RequiredFile.read(key.path, flag: key.flag)
            )
        }
    }

    /// Returns the certificate that `read` loads now, updated whenever it loads a different one.
    package func follow(_ read: @escaping @Sendable () throws -> KeyPair) throws -> RenewableCertificate {
        let certificate = RenewableCertificate(try read())
        self.followed.withLock { $0.append(Followed(certificate: certificate, read: read)) }
        return certificate
    }

    /// Reads the files again and again until the task is cancelled.
    package func run() async {
        while (try? await SystemWallClock().sleep(for: Self.interval)) != nil { self.check() }
    }

    /// Reads the files once. While a certificate and its key do not fit each other the old ones stay in use.
    func check() {
        let problems = self.followed.withLock { followed in
            followed.indices.compactMap { index -> String? in
                let before = followed[index].problem
                do {
                    try followed[index].certificate.renew(followed[index].read())
                    followed[index].problem = nil
                } catch {
                    followed[index].problem = "\(error)"
                }
                return followed[index].problem == before ? nil : followed[index].problem
            }
        }
        for problem in problems {
            self.logger.error(
                "failed to reload certificate, keeping the old one",
                metadata: [LogKey.error: "\(problem)"]
            )
        }
    }
}
