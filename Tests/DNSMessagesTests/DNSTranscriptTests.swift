import DNSMessages
import TestSupport
import Testing

/// Messages from bytes and back. `message BYTES…` starts one, `+ BYTES…` goes on, `read` decodes and shows it much as
/// dig does. Then `respond` makes its response, `write` encodes it, and `fit SIZE` shows what arrives of it.
struct DNSTranscriptTests {
    @Test(arguments: try Transcript.all()) func plays(_ transcript: Transcript) async throws {
        var bytes: [UInt8] = []
        var message = DNSMessage(id: 0)
        try await transcript.play { command in
            switch command.name {
            case "message": bytes = try command.bytes()
            case "+": bytes += try command.bytes()
            case "read":
                do throws(DNSMessageError) {
                    message = try DNSMessage(bytes: bytes)
                } catch {
                    return ["error: \(error.code) at \(error.offset)"]
                }
                #expect(try DNSMessage(bytes: message.bytes()) == message)
                return message.lines
            case "write": return [message.bytes() == bytes ? "the same bytes" : Transcript.spell(message.bytes())]
            case "fit":
                let fitted = message.bytes(sizeBytesMax: try command.word(0, as: Int.self))
                return ["\(fitted.count) bytes"] + (try DNSMessage(bytes: fitted).lines)
            case "name": return [try Self.describeName(command)]
            default: throw command.notUnderstood
            }
            return []
        }
    }

    /// `name TEXT [same=TEXT]`
    private static func describeName(_ command: Transcript.Command) throws -> String {
        guard let name = DNSName(String(decoding: try command.bytes(), as: UTF8.self)) else { return "no name" }
        guard let other = command.options["same"] else {
            return "labels of \(name.labels.map(\.count)) bytes, \(name.sizeBytes) on the wire"
        }
        return name == DNSName(other) ? "the same" : "another"
    }
}

extension DNSMessage {
    fileprivate var lines: [String] {
        let flags = [
            (" qr", self.isResponse), (" aa", self.isAuthoritative), (" tc", self.isTruncated),
            (" rd", self.recursionDesired), (" ra", self.recursionAvailable),
        ].filter(\.1).map(\.0).joined()
        var lines = ["id=\(self.id) opcode=\(self.opcode) rcode=\(self.responseCode.rawValue)\(flags)"]
        lines += self.questions.map { "question \($0.name.text) class=\($0.recordClass) type=\($0.type.rawValue)" }
        lines += self.answers.map { "answer \($0.text)" }
        lines += self.authorities.map { "authority \($0.text)" }
        lines += self.additionals.map { "additional \($0.text)" }
        guard let edns = self.extensions else { return lines }
        return lines + ["edns version=\(edns.version) udp=\(edns.udpSizeBytesMax)\(edns.wantsSignatures ? " do" : "")"]
    }
}

extension DNSName {
    fileprivate var text: String { self.sizeBytes > 60 ? "(\(self.sizeBytes) bytes)" : self.description }
}

extension DNSRecord {
    fileprivate var text: String {
        let data =
            switch self.data {
            case .a(let bytes): "A \(bytes.map(\.description).joined(separator: "."))"
            case .aaaa(let bytes): "AAAA \(Transcript.spell(bytes))"
            case .cname(let name): "CNAME \(name)"
            case .ns(let name): "NS \(name)"
            case .ptr(let name): "PTR \(name)"
            case .srv(let priority, let weight, let port, let target): "SRV \(priority) \(weight) \(port) \(target)"
            case .mx(let preference, let exchange): "MX \(preference) \(exchange)"
            case .txt(let strings): "TXT \(strings.map { Transcript.spell($0) }.joined(separator: ", "))"
            case .other(let type, let bytes): "TYPE\(type.rawValue) \(Transcript.spell(bytes))"
            case .soa(let zone):
                "SOA \(zone.primary) \(zone.mailbox) \(zone.serial) \(zone.refreshSeconds) \(zone.retrySeconds) "
                    + "\(zone.expireSeconds) \(zone.minimumSeconds)"
            }
        return "\(self.name.text) ttl=\(self.timeToLiveSeconds) \(data)"
    }
}
