internal import APIRules
internal import Core
internal import Documents
internal import KubernetesAPI
package import Wire

extension Transcript.Command {
    /// The object with the command's options as merge patches: a dotted path, and YAML for its value.
    ///
    ///     > node n1 spec.unschedulable=true metadata.labels="{zone: a}"
    ///
    /// - Parameter ignored: options that are no paths.
    /// - Throws: for a field that the object does not have.
    package func patching<T: TypedMessage>(_ object: T, ignoring ignored: Set<String> = []) throws -> T {
        var json = object.underlying.jsonValue
        for (path, text) in self.options.sorted(by: <) where !ignored.contains(path) {
            let value = try YAMLReader.value(Array(text.utf8))
            let patch = path.split(separator: ".").reversed().reduce(value) { [String($1): $0] }
            json = Patch.merge(patch, into: json)
        }
        var decoder = MessageJSONDecoder()
        let patched = try decoder.decode(json, as: T.schema)
        guard decoder.unknownFields.isEmpty else { throw Transcript.Failure("unknown: \(decoder.unknownFields)") }
        return T(underlying: patched)
    }

    /// The word at `index` as a Go duration: `1m30s`.
    package func duration(_ index: Int) throws -> Duration {
        .nanoseconds(try DurationText.parse(try self.word(index)))
    }
}
