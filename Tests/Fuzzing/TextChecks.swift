internal import Documents
internal import KubernetesAPI
internal import Wire

/// What is read from text must be what is written for it, read again.
enum TextChecks {
    static func json(_ bytes: [UInt8]) -> String? {
        guard let value = try? JSONParser.parse(bytes) else { return nil }
        return self.difference(value, written: value.encoded)
    }

    static func yaml(_ bytes: [UInt8]) -> String? {
        guard let documents = try? YAMLReader.documents(bytes) else { return nil }
        for value in documents {
            if let violation = self.difference(value, written: value.encoded) { return violation }
            let text = YAMLWriter.text(value)
            do throws(YAMLError) {
                let again = try YAMLReader.value(Array(text.utf8))
                guard self.asWritten(again) == self.asWritten(value) else {
                    return "read \(value), wrote and read again \(again): \(text)"
                }
            } catch {
                return "what is written for \(value) is refused: \(error): \(text)"
            }
        }
        return nil
    }

    private static func difference(_ value: JSONValue, written: [UInt8]) -> String? {
        do throws(JSONError) {
            let again = try JSONParser.parse(written)
            return again.encoded == written ? nil : "read \(value), wrote and read again \(again)"
        } catch {
            return "what is written for \(value) is refused: \(error)"
        }
    }

    /// The value with the numbers that it is written with: `1e3` comes back as an integer.
    private static func asWritten(_ value: JSONValue) -> JSONValue? { try? JSONParser.parse(value.encoded) }

    static func quantity(_ bytes: [UInt8]) -> String? {
        let text = String(decoding: bytes, as: UTF8.self)
        guard let quantity = try? Quantity(text) else { return nil }
        let written = quantity.description
        guard let again = try? Quantity(written) else { return "\(text) is written \(written), which is refused" }
        guard again == quantity else { return "\(text) is written \(written), which is another" }
        // As Kubernetes has it, binary amounts that no binary suffix divides are read again as decimal ones.
        let settled = try? Quantity(again.description)
        guard settled?.description == again.description else { return "\(again) is written \(settled as Any)" }
        let doubled = quantity + quantity
        return doubled - quantity == quantity || abs(quantity.scaled(to: 0)) > .max / 4
            ? nil : "\(text) twice, less once, is \(doubled - quantity)"
    }

    static func selector(_ bytes: [UInt8]) -> String? {
        let text = String(decoding: bytes, as: UTF8.self)
        if let resource = ResourceRegistry.builtIn.resources.first(where: { $0.plural == "pods" }) {
            _ = (try? FieldSelector(text, for: resource))?.matches(CoreV1.Pod().underlying)
        }
        guard let selector = try? LabelSelector(text) else { return nil }
        let written = selector.description
        guard let again = try? LabelSelector(written) else {
            // Kubernetes, too, writes a set of the empty value alone as a set of none, which it does not read.
            return written.contains("()") ? nil : "\(text) is written \(written), which is refused"
        }
        return again.description == written ? nil : "\(written) is written \(again)"
    }
}
