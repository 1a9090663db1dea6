internal import KubernetesAPI

/// The location of a value in a custom resource, both as an error's field path and as the name in its message.
struct SchemaPlace {
    var path = FieldPath()
    /// The name in messages; empty for the object itself.
    var name: String { self.path.text }

    func child(_ name: String) -> SchemaPlace { SchemaPlace(path: self.path.child(name)) }

    /// An entry of a map, as expressions' errors name it.
    func key(_ key: String) -> SchemaPlace { SchemaPlace(path: self.path.key(key)) }

    /// Returns the path of a nested field, given a relative path that begins with a dot or a bracket.
    func appending(_ path: String) -> FieldPath {
        FieldPath(self.name.isEmpty ? String(path.drop { $0 == "." }) : self.name + path)
    }

    func index(_ index: Int) -> SchemaPlace { SchemaPlace(path: self.path.index(index)) }
}
