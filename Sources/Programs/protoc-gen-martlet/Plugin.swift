internal import CDescriptors
internal import Linux

/// `protoc --martlet_out=Generated`: writes the schema tables (C) and the typed views (Swift) of the files it is given.
///
/// protoc hands the request to the plugin's standard input and takes the answer from its standard output
/// (google/protobuf/compiler/plugin.proto).
@main
struct Plugin {
    static func main() throws {
        let model = try SchemaModel(request: StandardStream.readInput())
        var files = [
            GeneratedFile(name: "Messages/include/CMessages.h", content: SchemaTableEmitter.header),
            GeneratedFile(
                name: "Messages/schema.c",
                content: SchemaTableEmitter(model: model, isKubernetes: true).emit()
            ),
            GeneratedFile(name: "RPCMessages/include/CRPCMessages.h", content: SchemaTableEmitter.rpcHeader),
            GeneratedFile(
                name: "RPCMessages/schema.c",
                content: SchemaTableEmitter(model: model, isKubernetes: false).emit()
            ),
            GeneratedFile(
                name: "Swift/Wire/FieldNumber+Messages.swift",
                content: FieldNumberEmitter(model: model).emit()
            ),
        ]
        let surface = PublicSurface(model)
        for file in model.files where !file.swiftNamespace.isEmpty {
            let path = "Swift/\(file.swiftTarget)/\(file.swiftNamespace).swift"
            files.append(
                GeneratedFile(name: path, content: ViewEmitter(model: model, surface: surface, file: file).emit())
            )
        }
        StandardStream.write(GeneratedFile.response(files), to: 1)
    }
}
