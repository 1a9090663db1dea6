/// The Swift type of all string fields that have the same fixed values (`enum_value`).
struct OpenEnumModel {
    var namespace: String
    var name: String
    var values: [String]
    /// The fields of this type, each as "PodStatus.phase".
    var fields: [String]

    var swiftName: String { "\(self.namespace).\(self.name)" }

    /// The types of the files' fields. A type is named after its first field, unless `OpenEnumNames` has a name.
    static func all(in files: [FileModel]) -> [OpenEnumModel] {
        var types: [OpenEnumModel] = []
        for file in files {
            for message in file.allMessages {
                for field in message.fields where !field.enumValues.isEmpty {
                    let path = "\(message.name).\(field.name)"
                    if !types.contains(where: { $0.isType(of: field) }) {
                        let name = message.name + field.name.prefix(1).uppercased() + field.name.dropFirst()
                        types.append(
                            Self(namespace: file.swiftNamespace, name: name, values: field.enumValues, fields: [])
                        )
                    }
                    for index in types.indices where types[index].isType(of: field) { types[index].add(path) }
                }
            }
        }
        return types
    }

    func isType(of field: FieldModel) -> Bool { Set(self.values) == Set(field.enumValues) }

    private mutating func add(_ field: String) {
        if !self.fields.contains(field) { self.fields.append(field) }
        guard let parts = OpenEnumNames.types[field]?.split(separator: ".") else { return }
        if parts.count > 1 { self.namespace = String(parts[0]) }
        self.name = String(parts[parts.count - 1])
    }
}
