internal import Linux
internal import Transport

/// The certificates with which a host is called.
struct RegistryCertificates {
    /// The files of the CAs that are trusted in addition to the system's.
    var authorities: [String] = []
    /// The files of the client certificate and its key. Without a key file, the first file holds both.
    var client: (certificate: String, key: String?)?
    var skipsVerification = false

    init() {}

    /// Finds the certificates in a directory without a `hosts.toml` by their file extensions, as Docker does.
    init(in directory: String) throws {
        let names = try Files.names(in: directory).sorted()
        self.authorities = names.filter { $0.hasSuffix(".crt") }.map { "\(directory)/\($0)" }
        guard let name = names.first(where: { $0.hasSuffix(".cert") }) else { return }
        let key = name.dropLast(4) + "key"
        guard names.contains(String(key)) else {
            throw RuntimeError(.invalidArgument, "\(directory)/\(name) has no \(key) beside it")
        }
        self.client = ("\(directory)/\(name)", "\(directory)/\(key)")
    }

    /// The TLS configuration, read from these files.
    var tls: TLSClientConfiguration {
        get throws {
            var tls = TLSClientConfiguration()
            if !self.authorities.isEmpty {
                tls.trust = .systemAnd(pem: try self.authorities.map(Self.text).joined(separator: "\n"))
            }
            if self.skipsVerification { tls.trust = .anyone }
            if let client = self.client {
                tls.certificateChainPEM = try Self.text(client.certificate)
                tls.privateKeyPEM = try Self.text(client.key ?? client.certificate)
            }
            return tls
        }
    }

    private static func text(_ path: String) throws -> String {
        String(decoding: try Files.read(path, upTo: 1 << 20), as: UTF8.self)
    }
}
