/// An email address (RFC 5321 §4.1.2), in the form in which name constraints compare it.
struct EmailAddress: Hashable, Sendable {
    /// The part before the at sign, without quotes and escapes.
    private var local: [UInt8] = []
    /// The domain in lower case.
    let domain: String

    /// Returns nil for a text that is no address.
    init?(_ text: String) {
        let quote = UInt8(ascii: "\"")
        let backslash = UInt8(ascii: "\\")
        let dot = UInt8(ascii: ".")
        var rest = Array(text.utf8)[...]
        let isQuoted = rest.first == quote
        if isQuoted { rest.removeFirst() }
        while rest.first != (isQuoted ? quote : UInt8(ascii: "@")) {
            let isEscaped = rest.first == backslash
            if isEscaped { rest.removeFirst() }
            guard let byte = rest.popFirst(), Self.allows(byte, isQuoted: isQuoted, isEscaped: isEscaped) else {
                return nil
            }
            self.local.append(byte)
        }
        if isQuoted { rest.removeFirst() }
        let hasEmptyAtom = self.local.split(separator: dot, omittingEmptySubsequences: false).contains(where: \.isEmpty)
        guard isQuoted || !hasEmptyAtom, rest.popFirst() == UInt8(ascii: "@") else { return nil }
        self.domain = DomainName.folded(String(decoding: rest, as: UTF8.self))
        guard DomainName.isValid(self.domain) else { return nil }
    }

    private static func allows(_ byte: UInt8, isQuoted: Bool, isEscaped: Bool) -> Bool {
        guard isQuoted else { return isEscaped || byte.isLetterOrDigit || "!#$%&'*+-/=?^_`{|}~.".utf8.contains(byte) }
        return ![0, 10, 13].contains(byte) && (isEscaped || byte != 9)
    }
}
