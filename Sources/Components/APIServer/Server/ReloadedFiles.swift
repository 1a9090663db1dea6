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
    /// The directories of webhooks and policies, which reload themselves too.
    let manifests: AdmissionManifests

    /// - Throws: when one of the files can not be read.
    init(_ configuration: APIServer.Configuration, encryption: ReloadedFile?, manifests: AdmissionManifests) throws {
        self.encryption = encryption
        self.manifests = manifests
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
        let directories = self.manifests.directories.map { plugin, file in
            let label = MetricsWriter.label("plugin", plugin.rawValue)
            return Series(labels: [label], hash: self.manifests.hashes.value[plugin] ?? "", tally: file.tally)
        }
        Self.write(directories, name: "manifest_admission", initial: 1, to: &writer)
    }

    /// The metrics of one file or directory.
    private struct Series {
        /// The labels that tell it from others with the same metrics.
        var labels: [String] = []
        var hash: String
        var tally: ReloadedFile.Tally

        func labels(_ name: String, _ value: String) -> String {
            let identity = MetricsWriter.label("apiserver_id_hash", ServerIdentity.hash)
            return ([identity] + self.labels + [MetricsWriter.label(name, value)]).sorted().joined(separator: ",")
        }
    }

    private static func write(_ file: ReloadedFile?, name: String, initial: Int, to writer: inout MetricsWriter) {
        guard let file else { return }
        Self.write(
            [Series(hash: HashText.sha256(file.text), tally: file.tally)],
            name: name,
            initial: initial,
            to: &writer
        )
    }

    private static func write(_ all: [Series], name: String, initial: Int, to writer: inout MetricsWriter) {
        guard !all.isEmpty else { return }
        let prefix = "apiserver_\(name)_config_controller_"
        var counts: [(String, Int)] = []
        var times: [(String, Double)] = []
        for series in all {
            let tally = series.tally
            for (status, count, time) in [
                ("success", tally.successes + initial, tally.lastSuccess),
                ("failure", tally.failures, tally.lastFailure),
            ] {
                let labels = series.labels("status", status)
                if count > 0 { counts.append((labels, count)) }
                if let time { times.append((labels, Double(time.nanosecondsSinceEpoch) / 1e9)) }
            }
        }
        writer.add(
            prefix + "last_config_info",
            .gauge,
            "Digest of the file that is in force.",
            all.map { ($0.labels("hash", $0.hash), 1) }
        )
        writer.add(prefix + "automatic_reloads_total", .counter, "Automatic reloads of the file, by status.", counts)
        writer.add(
            prefix + "automatic_reload_last_timestamp_seconds",
            .gauge,
            "Time of the last reload, in Unix seconds, by status.",
            times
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
