internal import Core
internal import KubernetesAPI
internal import KubernetesClient

/// The text of one annotation, with parsers whose errors name it.
struct AnnotationValue {
    /// An object in the Ingress's namespace, and the annotation that names it.
    struct Reference {
        var key: ObjectKey
        var field: String
    }

    private static let itemsMax = 1000

    var key: String
    var text: String

    var field: String { "metadata.annotations[\(self.key)]" }

    func invalid(_ demand: String) -> FieldProblem { .unsupported(self.field, "\"\(self.text.prefix(80))\" \(demand)") }

    func flag() throws -> Bool {
        let word = self.text.lowercased()
        if ["true", "t", "1", "on"].contains(word) { return true }
        guard ["false", "f", "0", "off"].contains(word) else { throw self.invalid("must be true or false") }
        return false
    }

    /// Returns the word that the text is, in any case.
    func choice(_ words: String...) throws -> String {
        guard let word = words.first(where: { $0.lowercased() == self.text.lowercased() }) else {
            throw self.invalid("must be " + words.joined(separator: " or "))
        }
        return word
    }

    func number(in range: ClosedRange<Int> = 0...Int(Int32.max)) throws -> Int {
        guard let number = Int(self.text), range.contains(number) else {
            throw self.invalid("must be a number from \(range.lowerBound) to \(range.upperBound)")
        }
        return number
    }

    func milliseconds() throws -> Int {
        guard let time = DurationText.decode(Int(self.text) == nil ? self.text : self.text + "s"), time >= 1_000_000
        else {
            throw self.invalid("must be a number of seconds or a duration, above 0")
        }
        return min(Int(time / 1_000_000), RoutingAction.timeoutMillisecondsMax)
    }

    func bytes() throws -> Int {
        let shift = ["k", "m", "g"].firstIndex(where: self.text.lowercased().hasSuffix).map { 10 * ($0 + 1) } ?? 0
        guard let number = Int(self.text.dropLast(shift > 0 ? 1 : 0)), (0...Int.max >> shift).contains(number) else {
            throw self.invalid("must be a size such as 512k, 8m or 1g")
        }
        return number << shift
    }

    /// Splits a list at commas and white space.
    func items(max: Int = Self.itemsMax) throws -> [AnnotationValue] {
        let texts = self.text.split { $0 == "," || $0.isWhitespace }
        guard texts.count <= max else { throw self.invalid("must have \(max) items at most") }
        return texts.map { AnnotationValue(key: self.key, text: String($0)) }
    }

    func sources() throws -> [String] {
        try self.items().map { item in
            guard let range = CIDR(addressOrRange: item.text) else { throw item.invalid("must be a CIDR") }
            return range.masked.description
        }
    }

    /// Returns the name of a host, a header field or a cookie.
    func name() throws -> String {
        try TableBuilder.check(name: self.text, at: self.field)
        return self.text
    }

    /// Returns the value of a header field.
    func line() throws -> String {
        try TableBuilder.check(value: self.text, at: self.field)
        return self.text
    }

    func template() throws -> RequestTemplate { try RequestTemplate(self.text, at: self.field) }

    /// Reads `NAME` or `NAMESPACE/NAME`. Another namespace is refused, since the controller can read all Secrets.
    func reference(in namespace: String) throws -> Reference {
        let name = String(self.text.trimmingPrefix(namespace + "/"))
        guard NameRules.dnsSubdomain(name).isEmpty else {
            throw self.invalid("must name an object in the Ingress's own namespace")
        }
        return Reference(key: ObjectKey(namespace: namespace, name: name), field: self.field)
    }
}
