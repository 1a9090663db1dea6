internal import Core
internal import KubernetesAPI
internal import NIOCore
internal import Wire

@testable internal import APIServer
@testable internal import RPC

/// What requests say beside their bodies is read as it was meant, and nowhere else than it may be.
enum RequestChecks {
    /// What `continue` says.
    static func continueToken(_ bytes: [UInt8]) -> String? {
        guard let token = try? ContinueToken(String(decoding: bytes, as: UTF8.self)) else { return nil }
        guard let again = try? ContinueToken(token.text) else { return "\(token) is written and refused" }
        guard again == token else { return "\(token) is written and read as \(again)" }
        let segments = token.start.split(separator: "/", omittingEmptySubsequences: false)
        return token.start.hasPrefix("/") || segments.contains("..") ? "\(token) begins elsewhere" : nil
    }

    /// A method, a blank, and the target of a request.
    static func target(_ bytes: [UInt8]) -> String? {
        let parts = String(decoding: bytes, as: UTF8.self).split(separator: " ", maxSplits: 1)
        guard parts.count == 2 else { return nil }
        let target = parts[1].split(separator: "?", maxSplits: 1, omittingEmptySubsequences: false)
        let query = QueryParameters(target.count > 1 ? target[1] : "")
        let path = PercentEncoding.decode(target[0])
        let info = RequestInfo(method: String(parts[0]), path: path, query: query)
        let read = [info.group, info.version, info.namespace, info.resource, info.name, info.subresource]
        if let odd = (read + info.remainder).first(where: { $0.contains("/") }) { return "\(odd) is a part of a path" }
        guard info.isResourceRequest || read.allSatisfy(\.isEmpty) else { return "\(info) is of no resource" }
        _ = try? ListQuery.checkWatch(query)
        _ = query["resourceVersion"].map { try? ListQuery.revision($0) }
        return nil
    }

    /// A selector of pods by their fields.
    static func fieldSelector(_ bytes: [UInt8]) -> String? {
        let text = String(decoding: bytes, as: UTF8.self)
        guard let pods = ResourceRegistry.builtIn.resources.first(where: { $0.plural == "pods" }),
            let selector = try? FieldSelector(text, for: pods)
        else { return nil }
        _ = selector.matches(CoreV1.Pod().underlying)
        guard let again = try? FieldSelector(selector.description, for: pods) else {
            return "\(text) is written \(selector), which is refused"
        }
        return again.requirements == selector.requirements ? nil : "\(text) is written \(selector), which is another"
    }

    static func percent(_ bytes: [UInt8]) -> String? {
        let text = String(decoding: bytes, as: UTF8.self)
        _ = PercentEncoding.decode(text[...], plusIsSpace: true)
        let written = PercentEncoding.encode(text)
        guard PercentEncoding.decode(written[...]) == text else { return "\(text) is written \(written)" }
        let status = GRPCPercentEncoding.encode(text)
        guard status.utf8.allSatisfy({ (0x20...0x7E).contains($0) }) else { return "\(status) is no header" }
        return PercentEncoding.decode(status[...]) == text ? nil : "\(text) is written \(status)"
    }

    /// A byte that says how frames are cut, and the frames.
    static func grpc(_ bytes: [UInt8]) -> String? {
        guard let first = bytes.first else { return nil }
        let whole = Self.messages(bytes.dropFirst(), size: bytes.count)
        let cut = Self.messages(bytes.dropFirst(), size: 1 + Int(first) % 16)
        guard whole == cut else { return "\(whole), but in pieces \(cut)" }
        let held = whole.messages.reduce(0) { $0 + $1.count }
        return held <= bytes.count ? nil : "\(bytes.count) bytes hold \(held)"
    }

    private struct Told: Equatable {
        var messages: [[UInt8]] = []
        var failure: String?
    }

    private static func messages(_ bytes: ArraySlice<UInt8>, size: Int) -> Told {
        var deframer = GRPCDeframer(messageBytesMax: 1 << 20)
        var told = Told()
        do throws(GRPCStatus) {
            for piece in Pieces(bytes, size: size) {
                deframer.append(ByteBuffer(bytes: piece))
                while let message = try deframer.next() { told.messages.append(message) }
            }
            try deframer.finish()
        } catch {
            told.failure = "\(error)"
        }
        return told
    }
}
