internal import Certificates
internal import Linux
internal import Synchronization

/// The CAs that this machine trusts, from the places where Go looks for them. Unlike in Go, a CA that is added counts
/// for new clients without a restart. State: `Mutex`.
enum SystemCertificates {
    private static let fileBytesMax = 16 << 20
    private static let loaded = Mutex<(versions: [FileStatus?], pool: CertificatePool)?>(nil)

    /// Returns the CAs, and reads them if their files have changed. `SSL_CERT_FILE` replaces the bundle, and
    /// `SSL_CERT_DIR` the directories.
    static func pool() -> CertificatePool {
        let bundle = Self.variable("SSL_CERT_FILE") ?? SystemAuthorities.bundle ?? ""
        let directories = Self.variable("SSL_CERT_DIR")?.parts(":") ?? SystemAuthorities.directories
        let versions = ([bundle] + directories).map { try? FileStatus(of: Descriptor(path: $0, .readOnly)) }
        return Self.loaded.withLock { loaded in
            if let loaded, loaded.versions == versions { return loaded.pool }
            var pool = CertificatePool()
            for path in ([bundle] + directories.flatMap(Self.files)).distinct {
                guard let bytes = try? Files.read(path, upTo: Self.fileBytesMax) else { continue }
                pool.add(pem: String(decoding: bytes, as: UTF8.self))
            }
            loaded = (versions, pool)
            return pool
        }
    }

    /// Returns the paths in a directory, without the links to other names in it, which OpenSSL makes for each file.
    private static func files(in directory: String) -> [String] {
        let paths = ((try? Files.names(in: directory)) ?? []).map { "\(directory)/\($0)" }
        return paths.filter { Files.linkTarget($0)?.contains("/") ?? true }
    }

    private static func variable(_ name: String) -> String? {
        CurrentProcess.environment(name).flatMap { $0.isEmpty ? nil : $0 }
    }
}
