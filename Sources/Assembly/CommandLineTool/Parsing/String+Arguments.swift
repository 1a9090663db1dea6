internal import Core
internal import Documents

extension String {
    /// Reads `a=b,c=d` as a JSON object. Throws if it is empty, since no labels select everything.
    func selectorLabels(of flag: String) throws -> JSONValue {
        guard !self.parts(",").isEmpty else { throw CommandError("\(flag) needs at least one KEY=VALUE") }
        return try self.parts(",").pairs(of: flag)
    }
}

extension [String] {
    /// The values of a flag that may be repeated, or hold several values between commas.
    var splitAtCommas: [String] { self.flatMap { $0.parts(",") } }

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
