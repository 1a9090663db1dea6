internal import APIRules
internal import Documents
internal import KubernetesAPI
internal import NIOCore
internal import Streams

/// The schemas of a CRD's versions as compressed JSON, which is far smaller than their decoded form.
struct CompressedSchemas: Equatable, Sendable {
    private let texts: [String: Gzipped]

    init(of definition: APIExtensionsV1.CustomResourceDefinition) {
        self.texts = definition.declaredSchemas.mapValues { schema in Gzipped { write in write(schema.encoded) } }
    }

    /// Returns new schemas by the versions' names, none of which is built yet.
    func makeSchemas() -> [String: VersionSchema] {
        self.texts.mapValues { text in
            VersionSchema {
                do {
                    return try JSONParser.parse(Array(buffer: text.decompressed()))
                } catch {
                    preconditionFailure("a schema that was read from the store can be read again: \(error)")
                }
            }
        }
    }
}
