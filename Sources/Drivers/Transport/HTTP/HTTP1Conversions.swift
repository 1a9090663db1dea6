internal import Core
internal import HTTP2
internal import NIOHTTP1

extension HTTPHeaders {
    /// The fields of an HTTP/1.1 message.
    init(_ headers: NIOHTTP1.HTTPHeaders) {
        self.init(fields: headers.map { HTTP2Field(name: $0.name.lowercasedASCII(), value: $0.value.withoutPadding()) })
    }
}

extension NIOHTTP1.HTTPHeaders {
    init(_ headers: HTTPHeaders) {
        self.init()
        self.reserveCapacity(headers.count + 2)
        for (name, value) in headers {
            self.add(name: name.capitalizedFieldName(), value: value)
        }
    }
}

extension String {
    /// The parser leaves spaces and tabs at the end of a field's value, which are no part of it (RFC 9112 §5.1).
    fileprivate func withoutPadding() -> String {
        let isPadded = self.utf8.last == UInt8(ascii: " ") || self.utf8.last == UInt8(ascii: "\t")
        return isPadded ? String(self[...].trimmingSpaces()) : self
    }

    /// Capitalizes a lower-case field name as is customary in HTTP/1.1 and in Go: `Content-Type`. Names are
    /// case-insensitive, but some scripts depend on the case.
    fileprivate func capitalizedFieldName() -> String {
        String(unsafeUninitializedCapacity: self.utf8.count) { buffer in
            var isFirst = true
            for (index, byte) in self.utf8.enumerated() {
                let isLetter = (UInt8(ascii: "a")...UInt8(ascii: "z")).contains(byte)
                buffer[index] = isFirst && isLetter ? byte & 0xdf : byte
                isFirst = byte == UInt8(ascii: "-")
            }
            return self.utf8.count
        }
    }
}

extension HTTPRequestHead {
    /// A request as HTTP/1.1 carries it; the target may be a path or, to a proxy, a whole URL (RFC 9112 §3.2).
    init(_ head: NIOHTTP1.HTTPRequestHead, scheme: String) {
        let headers = HTTPHeaders(head.headers)
        self.init(
            method: head.method.rawValue,
            scheme: scheme,
            authority: headers.first("host") ?? "",
            path: Self.path(ofTarget: head.uri),
            headers: headers
        )
    }

    private static func path(ofTarget target: String) -> String {
        guard !target.hasPrefix("/") else { return target }
        for scheme in ["http://", "https://"] where target.lowercasedASCII().hasPrefix(scheme) {
            let rest = target.dropFirst(scheme.count)
            return rest.firstIndex(of: "/").map { String(rest[$0...]) } ?? "/"
        }
        return target
    }
}
