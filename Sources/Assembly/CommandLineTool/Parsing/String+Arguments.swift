internal import Core
internal import Documents

extension String {
    /// The text before the first separator, and that behind it; nil if there is no separator.
    func cut(at separator: String) -> (head: String, tail: String?) {
        guard let range = self.firstRange(of: separator) else { return (self, nil) }
        return (String(self[..<range.lowerBound]), String(self[range.upperBound...]))
    }

    /// Reads `a=b,c=d` as a JSON object. Throws if it is empty, since no labels select everything.
    func selectorLabels(of flag: String) throws -> JSONValue {
        guard !self.parts(",").isEmpty else { throw CommandError("\(flag) needs at least one KEY=VALUE") }
        return try self.parts(",").pairs(of: flag)
    }

    /// The parts between separators, without empty ones.
    func parts(_ separator: String) -> [String] { self.split(separator: separator).map(String.init) }
}

extension [String] {
    /// The values of a flag that may be repeated, or hold several values between commas.
    var splitAtCommas: [String] { self.flatMap { $0.parts(",") } }

    /// The strings in their order, without repetitions.
    var distinct: [String] {
        var known = TextSet()
        return self.filter { known.insert($0).inserted }
    }

    /// Reads `KEY=VALUE` pairs as a JSON object. `flag` names them in the error.
    func pairs(of flag: String) throws -> JSONValue {
        let members = try self.map { pair -> (String, JSONValue) in
            guard case (let key, let value?) = pair.cut(at: "="), !key.isEmpty else {
                throw CommandError("invalid argument \"\(pair)\" for \"\(flag)\": expected KEY=VALUE")
            }
            return (key, .string(value))
        }
        return .object(JSONObject(members))
    }
}
