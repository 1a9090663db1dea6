internal import CEL
internal import ClientSession
internal import Core
internal import KubernetesAPI

extension String {
    /// Reads `a=b,c=d`. Throws if it is empty, since no labels select everything.
    func selectorLabels(of flag: String) throws -> [String: String] {
        guard !self.parts(",").isEmpty else { throw CommandError("\(flag) needs at least one KEY=VALUE") }
        return try self.parts(",").pairs(of: flag)
    }

    /// Reads `cpu=1,memory=1Gi`. The amounts are checked later, with the object that has them.
    func amounts(of flag: String) throws -> [String: Resource.Quantity] {
        try self.parts(",").pairs(of: flag).mapValues { Resource.Quantity(string: $0) }
    }

    /// True if it has the form of an image's name, with or without a registry, a tag and a digest.
    var isImageReference: Bool {
        let label = "[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?"
        let domain = "(?:\(label)(?:\\.\(label))*|\\[[a-fA-F0-9:]+\\])(?::[0-9]+)?"
        let part = "[a-z0-9]+(?:(?:\\.|_|__|-+)[a-z0-9]+)*"
        let tag = "[A-Za-z0-9_][A-Za-z0-9_.-]{0,127}"
        let digest = "[A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*:[0-9a-fA-F]{32,}"
        let pattern = "^(?:\(domain)/)?\(part)(?:/\(part))*(?::\(tag))?(?:@\(digest))?$"
        return (try? LinearRegex(pattern))?.isFound(in: self) == true
    }
}

extension [String] {
    /// The values of a flag that may be repeated, or hold several values between commas.
    var splitAtCommas: [String] { self.flatMap { $0.parts(",") } }

    /// Reads `KEY=VALUE` pairs, of which the last with a key counts. `flag` names them in the error.
    func pairs(of flag: String) throws -> [String: String] {
        let members = try self.map { pair -> (String, String) in
            guard case (let key, let value?) = pair.cut(at: "="), !key.isEmpty else {
                throw CommandError("invalid argument \"\(pair)\" for \"\(flag)\": expected KEY=VALUE")
            }
            return (key, value)
        }
        return Dictionary(members) { _, last in last }
    }
}
