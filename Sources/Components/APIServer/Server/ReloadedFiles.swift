internal import Core
internal import Crypto
internal import Glibc
internal import Transport

/// The configuration files that are reloaded when they change.
struct ReloadedFiles: Sendable {
    var clientAuthority: ReloadedFile?
    var proxyAuthority: ReloadedFile?
    var authentication: ReloadedFile?
    var authorization: ReloadedFile?
    /// The EncryptionConfiguration file, which `EncryptionAtRest` reloads itself.
    var encryption: ReloadedFile?

    /// - Throws: when one of the files can not be read.
    init(_ configuration: APIServer.Configuration, encryption: ReloadedFile?) throws {
        self.encryption = encryption
        let clock = configuration.clock
        // If a file was read earlier, that text is what the server started with.
        func follow(_ path: String?, _ text: String? = nil) throws -> ReloadedFile? {
            try path.map { ReloadedFile(path: $0, text: try text ?? ReloadedFile.read($0), clock: clock) }
        }
        let files = configuration.files
        self.clientAuthority = try follow(files.clientAuthority, configuration.tls.clientCAPEM)
        self.proxyAuthority = try follow(files.proxyAuthority, configuration.proxyAuthentication?.caPEM)
        self.authentication = try follow(files.authentication)
        self.authorization = try follow(files.authorization)
    }

    /// Writes the reload metrics, under Kubernetes' names.
    func writeMetrics(to writer: inout MetricsWriter) {
        Self.write(self.authentication, name: "authentication", initial: 0, to: &writer)
        // Kubernetes counts the first reading of this one, too.
        Self.write(self.authorization, name: "authorization", initial: 1, to: &writer)
        Self.write(self.encryption, name: "encryption", initial: 0, to: &writer)
    }

    private static func write(_ file: ReloadedFile?, name: String, initial: Int, to writer: inout MetricsWriter) {
        guard let file else { return }
        let prefix = "apiserver_\(name)_config_controller_automatic_"
        let identity = MetricsWriter.label("apiserver_id_hash", ServerIdentity.hash)
        func labels(_ status: String) -> String { identity + "," + MetricsWriter.label("status", status) }
        writer.add(
            "apiserver_\(name)_config_controller_last_config_info",
            .gauge,
            "Digest of the file that is in force.",
            [(identity + "," + MetricsWriter.label("hash", file.hash), 1)]
        )
        let tally = file.tally
        let counts = [("success", tally.successes + initial), ("failure", tally.failures)].filter { $0.1 > 0 }
        writer.add(
            prefix + "reloads_total",
            .counter,
            "Automatic reloads of the file, by status.",
            counts.map { (labels($0.0), $0.1) }
        )
        let times = [("success", tally.lastSuccess), ("failure", tally.lastFailure)]
        writer.add(
            prefix + "reload_last_timestamp_seconds",
            .gauge,
            "Time of the last reload, in Unix seconds, by status.",
            times.compactMap { status, time in time.map { (labels(status), Double($0.nanosecondsSinceEpoch) / 1e9) } }
        )
    }
}

/// The server's identity in metrics, derived from the host name as kube-apiserver does.
enum ServerIdentity {
    private static let alphabet = Array("abcdefghijklmnopqrstuvwxyz234567")

    /// The identity's digest: what metrics show in its place.
    static let hash = HashText.sha256(Self.name(host: Self.host()))

    static func name(host: String) -> String {
        let parts = [host, "kube-apiserver"].map { Array($0.utf8) }
        let bytes = parts.flatMap { [UInt8($0.count >> 8 & 0xFF), UInt8($0.count & 0xFF)] + $0 }
        return "apiserver-" + Self.base32(Array(SHA256.hash(data: bytes)).prefix(16))
    }

    /// Encodes bytes as Base32 (RFC 4648 §6), without padding.
    private static func base32(_ bytes: some Sequence<UInt8>) -> String {
        var text = ""
        var bits = 0
        var count = 0
        for byte in bytes {
            bits = (bits << 8 | Int(byte)) & 0xFFFF
            count += 8
            while count >= 5 {
                count -= 5
                text.append(Self.alphabet[bits >> count & 31])
            }
        }
        if count > 0 { text.append(Self.alphabet[bits << (5 - count) & 31]) }
        return text
    }

    private static func host() -> String {
        var name = [CChar](repeating: 0, count: 256)
        guard gethostname(&name, name.count - 1) == 0 else { return "" }
        return String(decoding: name.prefix { $0 != 0 }.map(UInt8.init(bitPattern:)), as: UTF8.self)
    }
}
