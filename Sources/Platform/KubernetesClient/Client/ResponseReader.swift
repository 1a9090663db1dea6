internal import NIOCore

/// Reads the bodies of responses.
enum ResponseReader {
    /// The maximum body size. It fits a list of everything in a cluster; a larger body means a broken server.
    static let bodyBytesMax = 1 << 30

    /// The whole body.
    static func bytes(_ body: APIBody) async throws -> [UInt8] {
        var bytes: [UInt8] = []
        while let chunk = try await body.next() {
            bytes.append(contentsOf: chunk.readableBytesView)
            guard bytes.count <= Self.bodyBytesMax else {
                throw ClientError(.malformedResponse, "read a response of more than \(Self.bodyBytesMax) bytes")
            }
        }
        return bytes
    }

    /// Decodes the object in a response.
    /// - Throws: `StatusError` when the server refused.
    static func object(_ response: APIResponse, allowsStandIns: Bool) async throws -> Message {
        let bytes = try await Self.bytes(response.body)
        guard (200..<300).contains(response.status) else { throw Self.error(for: response, body: bytes) }
        return try Self.object(bytes, allowsStandIns: allowsStandIns)
    }

    /// An enveloped object.
    static func object(_ bytes: [UInt8], allowsStandIns: Bool = false) throws -> Message {
        guard let envelope = try? ObjectEnvelope(bytes) else {
            throw ClientError(.malformedResponse, "read an object: it is not in protobuf")
        }
        let kind = GroupVersionKind(apiVersion: envelope.apiVersion, kind: envelope.kind)
        guard let schema = ResourceRegistry.schema(of: kind) else {
            throw ClientError(.malformedResponse, "read an object of the unknown kind \(kind)")
        }
        do throws(WireError) {
            return try Message(schema, protobuf: envelope.raw, keepingUnknownFields: true)
        } catch {
            guard allowsStandIns else { throw error }
            return try UnreadableObject.standIn(protobuf: envelope.raw, of: schema, after: error)
        }
    }

    /// An object in JSON, as an `Unstructured.Object`, a `Status`, or the stand-in of an `UnreadableObject`.
    static func object(json value: JSONValue) -> Message {
        guard value[DeepObjects.mark] != true else {
            return UnreadableObject.standIn(json: value, reason: "it is nested too deeply")
        }
        var decoder = MessageJSONDecoder()
        let isStatus = value["kind"] == "Status" && value["apiVersion"] == "v1"
        do {
            return try decoder.decode(value, as: isStatus ? MetaV1.Status.schema : Unstructured.Object.schema)
        } catch {
            return UnreadableObject.standIn(json: value, reason: error.message)
        }
    }

    /// Decodes the error from an unsuccessful response.
    static func error(for response: APIResponse, body bytes: [UInt8]) -> any Error {
        if bytes.starts(with: ObjectEnvelope.prefix), let envelope = try? ObjectEnvelope(bytes),
            envelope.kind == "Status", let status = try? MetaV1.Status(protobuf: envelope.raw)
        {
            return StatusError(status)
        }
        if response.contentType.hasPrefix("application/json"), let status = try? MetaV1.Status(json: bytes),
            status.status == "Failure"
        {
            return StatusError(status)
        }
        // Something before the API server answered: a proxy, or the server before its handlers run.
        let text =
            String(decoding: bytes.prefix(1024), as: UTF8.self).nonEmpty
            ?? "the server responded with the status code \(response.status)"
        let reason = MetaV1.StatusReason(httpStatus: response.status)
        let details = response.retryAfter.map { pause in
            MetaV1.StatusDetails { $0.retryAfterSeconds = Int32(clamping: pause.components.seconds) }
        }
        return StatusError(reason, text, details: details, code: response.status)
    }

    /// Decodes a list in protobuf as it arrives.
    static func list(
        _ body: APIBody,
        allowsStandIns: Bool = false,
        transform: @escaping SharedInformers.Transform = { $0 }
    ) async throws -> ObjectList<Message> {
        var reader = ListReader()
        var slice = TimeSlice()
        reader.allowsStandIns = allowsStandIns
        reader.transform = transform
        while let chunk = try await body.next() {
            do {
                try reader.append(chunk)
            } catch let error as WireError {
                throw ClientError(.malformedResponse, "read \(error.message)")
            }
            try await slice.yieldIfUsedUp()
        }
        return try reader.finish()
    }

    /// Decodes a list in JSON. The items of built-in kinds get the `apiVersion` and `kind` that they omit.
    static func list(json list: JSONValue) async throws -> ObjectList<Message> {
        // Any other JSON, as from a proxy, would look like the deletion of all objects.
        guard case .some = list["items"], list.has("metadata") else {
            throw ClientError(.malformedResponse, "read a list: the response lacks items or metadata")
        }
        var page = ObjectList(
            items: list.list("items"),
            resourceVersion: list.text("metadata.resourceVersion"),
            continueToken: list.text("metadata.continue")
        )
        if case .integer(let count)? = list[at: "metadata.remainingItemCount"] { page.remainingItemCount = count }
        return try await page.map { item in
            guard var object = item.object, !item.has("kind") else { return Self.object(json: item) }
            object["apiVersion"] = list["apiVersion"]
            object["kind"] = .string(String(list.text("kind").dropLast("List".count)))
            return Self.object(json: .object(object))
        }
    }
}
