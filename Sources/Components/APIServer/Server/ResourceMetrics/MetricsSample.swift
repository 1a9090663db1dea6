internal import Core

/// A line of Prometheus' text form that holds a number: `name{label="value",…} number [milliseconds]`.
struct MetricsSample: Hashable, Sendable {
    var name: String
    var labels: [String: String] = [:]
    var value: Double
    /// The sample's timestamp, if the line has one.
    var time: Instant?

    /// Nil for comments, and for what is no such line.
    init?(_ line: Substring) {
        var rest = line.drop { $0 == " " }
        self.name = String(rest.prefix { $0 != "{" && $0 != " " })
        rest = rest.dropFirst(self.name.count)
        if rest.first == "{" {
            guard let labels = Self.takeLabels(&rest) else { return nil }
            self.labels = labels
        }
        let words = rest.split(separator: " ")
        guard !self.name.isEmpty, self.name != "#", (1...2).contains(words.count), let value = Double(words[0]) else {
            return nil
        }
        self.value = value
        guard words.count == 2 else { return }
        guard let milliseconds = Int64(words[1]) else { return nil }
        let (nanoseconds, overflow) = milliseconds.multipliedReportingOverflow(by: 1_000_000)
        guard !overflow else { return nil }
        self.time = Instant(nanosecondsSinceEpoch: nanoseconds)
    }

    /// Reads labels from their opening brace on to the closing one.
    private static func takeLabels(_ rest: inout Substring) -> [String: String]? {
        var labels: [String: String] = [:]
        func skipSeparators() { rest = rest.drop { $0 == "," || $0 == " " } }
        rest = rest.dropFirst()
        skipSeparators()
        while let first = rest.first, first != "}" {
            let name = rest.prefix { $0 != "=" }
            rest = rest.dropFirst(name.count + 1)
            guard rest.first == "\"" else { return nil }
            rest = rest.dropFirst()
            guard let value = Self.takeValue(&rest) else { return nil }
            labels[String(name)] = value
            skipSeparators()
        }
        guard rest.first == "}" else { return nil }
        rest = rest.dropFirst()
        return labels
    }

    /// Reads a label's value up to its closing quote.
    private static func takeValue(_ rest: inout Substring) -> String? {
        var value = ""
        var isEscaped = false
        while let next = rest.popFirst() {
            switch next {
            case _ where isEscaped:
                value.append(next == "n" ? "\n" : next)
                isEscaped = false
            case "\\": isEscaped = true
            case "\"": return value
            default: value.append(next)
            }
        }
        return nil
    }
}
