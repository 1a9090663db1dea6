/// Something that needs attention, as the preflight checks, `martlet status` and `martlet check` report it.
struct Finding: Codable, Hashable, Sendable {
    /// The fault that was seen.
    var what: String
    /// Its likely cause; nil if `what` names it.
    var cause: String?
    /// The command or step that mends it; nil if `what` names it.
    var remedy: String?

    init(_ what: String, cause: String? = nil, remedy: String? = nil) {
        (self.what, self.cause, self.remedy) = (what, cause, remedy)
    }

    /// The lines for a terminal.
    var lines: [String] {
        let details = [self.cause.map { "cause: \($0)" }, self.remedy.map { "mend:  \($0)" }]
        return ["  ✗ \(self.what)"] + details.compactMap(\.self).map { "      \($0)" }
    }

    /// The same finding, as one of a node among several.
    func on(_ node: String) -> Finding { Finding("\(node): \(self.what)", cause: self.cause, remedy: self.remedy) }
}
