import Certificates
import Foundation

/// A chain with the verdict of Go's `crypto/x509`. `Oracle/main.go` explains the fields.
struct OracleCase: Decodable {
    let name: String
    let roots: [Data]
    let chain: [Data]
    let host: String?
    let isClient: Bool
    let time: Int
    let isMangled: Bool
    let error: String
    let names: [String]?

    /// Reads one case from each line.
    static func all(in lines: Data) throws -> [OracleCase] {
        try lines.split(separator: UInt8(ascii: "\n")).map { try JSONDecoder().decode(OracleCase.self, from: $0) }
    }

    /// The names of the leaf, if Martlet trusts it.
    var verdict: Result<[String], CertificateError> {
        let roots = CertificatePool(self.roots.compactMap { try? X509Certificate(der: Array($0)) })
        let verifier = CertificateVerifier(trusting: roots, for: self.isClient ? .client : .server)
        let now = Instant(nanosecondsSinceEpoch: 0) + .seconds(self.time)
        return Result { () throws(CertificateError) in
            let leaf = try verifier.verify(self.chain.map(Array.init), host: self.host, at: now)
            return [leaf.commonName] + leaf.organizations + leaf.dnsNames
        }
    }

    /// How Martlet's verdict differs from Go's; nil if it does not.
    var difference: String? {
        switch self.verdict {
        case .success where !self.error.isEmpty: "\(self.name) is accepted, but Go says: \(self.error)"
        case .success(let names): names == self.names ?? [] ? nil : "\(self.name) has \(names), not \(self.names ?? [])"
        case .failure(let error): self.error.isEmpty && !self.isMangled ? "\(self.name) is refused: \(error)" : nil
        }
    }
}
