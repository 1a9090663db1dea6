internal import APIRules
internal import Documents
internal import KubernetesAPI
internal import Wire

/// An object is the same, whichever way it is written and read again.
enum ObjectChecks {
    /// A line with the plural name of a kind, and an object of it as JSON.
    static func object(_ bytes: [UInt8]) -> String? {
        guard let (schema, rest) = self.schema(bytes) else { return nil }
        guard let object = try? Message(schema, json: rest) else { return nil }
        return self.difference(object)
    }

    /// The same as protobuf.
    static func protobuf(_ bytes: [UInt8]) -> String? {
        guard let (schema, rest) = self.schema(bytes) else { return nil }
        guard let object = try? Message(schema, protobuf: rest), self.isTaken(object) else { return nil }
        let json = MessageJSONEncoder.encode(object)
        guard (try? JSONParser.parse(json)) != nil else {
            return "written as \(String(decoding: json, as: UTF8.self)), which is no JSON"
        }
        return self.protobufDifference(object)
    }

    /// Validation refuses bytes where JSON should be, which only protobuf can carry; what is said of owners of fields
    /// is forgotten where it is none.
    private static func isTaken(_ object: Message) -> Bool {
        let metadata: MetaV1.ObjectMeta = object[1]
        guard let resource = ResourceRegistry.builtIn.resources.first(where: { $0.schema == object.schema }),
            metadata.managedFields.isEmpty
        else { return false }
        return !Validation.create(object, resource).contains { $0.detail == "must be JSON" }
    }

    private static func schema(_ bytes: [UInt8]) -> (MessageSchema, [UInt8])? {
        guard let end = bytes.firstIndex(of: UInt8(ascii: "\n")) else { return nil }
        let name = String(decoding: bytes[..<end], as: UTF8.self)
        let resources = ResourceRegistry.builtIn.resources
        // A name that is none is some kind all the same.
        let place = bytes[..<end].reduce(0) { ($0 &* 31 &+ Int($1)) & 0xFFFF } % resources.count
        let resource = resources.first { $0.plural == name } ?? resources[place]
        return (resource.schema, Array(bytes[(end + 1)...]))
    }

    private static func difference(_ object: Message) -> String? {
        let json = MessageJSONEncoder.encode(object)
        do throws(JSONError) {
            let again = try Message(object.schema, json: json)
            guard MessageJSONEncoder.encode(again) == json else {
                return "\(String(decoding: json, as: UTF8.self)) is read and written otherwise"
            }
        } catch {
            return "\(String(decoding: json, as: UTF8.self)) is written and refused: \(error)"
        }
        return self.protobufDifference(object)
    }

    private static func protobufDifference(_ object: Message) -> String? {
        do throws(WireError) {
            let written = object.protobuf()
            let again = try Message(object.schema, protobuf: written)
            return again.protobuf() == written ? nil : "an object is read from protobuf and written otherwise"
        } catch {
            return "an object is written as protobuf and refused: \(error)"
        }
    }

    /// A line with a patch in JSON, and the object that it changes.
    static func patch(_ bytes: [UInt8]) -> String? {
        let parts = bytes.split(separator: UInt8(ascii: "\n"), maxSplits: 1, omittingEmptySubsequences: false)
        guard parts.count == 2, let patch = try? JSONParser.parse(Array(parts[0])),
            let object = try? JSONParser.parse(Array(parts[1]))
        else { return nil }
        let merged = Patch.merge(patch, into: object)
        guard Patch.merge(patch, into: merged) == merged else { return "a merge patch changes what it has changed" }
        _ = try? Patch.json(patch, to: object)
        _ = try? Patch.strategic(patch, into: object, schema: CoreV1.Pod.schema)
        return nil
    }
}
