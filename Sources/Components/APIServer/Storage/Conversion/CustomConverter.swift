internal import APIRules
internal import Documents
internal import KubernetesAPI
internal import Store

/// Asks a custom resource's webhook to turn objects from one version into another (`ConversionReview`).
struct CustomConverter: Sendable {
    private static let timeoutSeconds = 30
    private static let group = "apiextensions.k8s.io"
    /// The supported ConversionReview versions.
    private static let reviewVersions = ["v1", "v1beta1"]

    let definition: ResourceDefinition
    let custom: CustomKind
    let webhook: APIExtensionsV1.WebhookConversion
    let servers: RemoteServers
    let services: WebhookServices

    /// Converts a stored object to the resource's version.
    func read(_ value: StoredValue) async throws -> StoredValue {
        try await self.read([value])[0]
    }

    func read(_ value: StoredValue?) async throws -> StoredValue? {
        guard let value else { return nil }
        return try await self.read(value)
    }

    func read(_ values: [StoredValue]) async throws -> [StoredValue] {
        let apiVersion = self.definition.apiVersion
        let places = values.indices.filter {
            self.custom.unchangedText(ofStored: values[$0].value, apiVersion: apiVersion, resourceVersion: 0) == nil
        }
        let objects = try places.map { place in
            var object = try JSONParser.parse(values[place].value)
            // The hook sees what the version that is stored makes of it.
            self.custom.complete(stored: &object)
            return object
        }
        let converted = try await self.convert(objects, to: apiVersion)
        var values = values
        for (index, place) in places.enumerated() { values[place].value = converted[index] ?? objects[index].encoded }
        return values
    }

    /// Converts an object to the resource's version.
    func convert(_ object: Message) async throws -> Message {
        let bytes = try await self.convert([object.jsonValue], to: self.definition.apiVersion)[0]
        return try bytes.map { try Message(object.schema, json: $0) } ?? object
    }

    /// Converts an object to the storage version.
    func write(_ bytes: [UInt8]) async throws -> [UInt8] {
        try await self.convert([try JSONParser.parse(bytes)], to: self.definition.storageVersion)[0] ?? bytes
    }

    /// Converts objects to `apiVersion`. The result is nil for each object that is already in that version.
    private func convert(_ parsed: [JSONValue], to apiVersion: String) async throws -> [[UInt8]?] {
        var result = [[UInt8]?](repeating: nil, count: parsed.count)
        let places = parsed.indices.filter { parsed[$0]["apiVersion"]?.string != apiVersion }
        guard let first = places.first else { return result }
        let kind = GroupVersionKind(
            apiVersion: parsed[first]["apiVersion"]?.string ?? "",
            kind: self.definition.kind
        )
        let converted: [JSONValue]
        do {
            converted = try await self.ask(places.map { parsed[$0] }, to: apiVersion)
        } catch {
            let cause = (error as? StatusError)?.status.message ?? "\(error)"
            throw StatusError(.unset, "conversion webhook for \(kind) failed: \(cause)")
        }
        for (place, object) in zip(places, converted) {
            result[place] = try Self.checked(object, original: parsed[place], apiVersion: apiVersion, kind: kind)
        }
        return result
    }

    private func ask(_ objects: [JSONValue], to apiVersion: String) async throws -> [JSONValue] {
        // This is the first of the webhook's versions that this server supports.
        let version = self.webhook.conversionReviewVersions.first { Self.reviewVersions.contains($0) }
        guard let version, let client = self.webhook.clientConfig else {
            throw StatusError.internalError("no supported conversion review versions")
        }
        let kind = GroupVersionKind(group: Self.group, version: version, kind: "ConversionReview")
        var random = SystemRandomNumberGenerator()
        let uid = RandomText.uuid(using: &random)
        let review: JSONValue = [
            "kind": .string(kind.kind), "apiVersion": .string(kind.apiVersion),
            "request": [
                "uid": .string(uid), "desiredAPIVersion": .string(apiVersion), "objects": .array(objects),
            ],
        ]
        let answer = try await self.services
            .post(review.encoded, to: .init(client), timeoutSeconds: Self.timeoutSeconds, through: self.servers)
        guard (200..<300).contains(answer.status) else {
            throw StatusError.internalError("the server answered with status \(answer.status)")
        }
        let answered = try JSONParser.parse(answer.bytes)
        // v1beta1 webhooks were never required to identify the request that they answer.
        if version == "v1" { try Self.check(answered, answers: kind, uid) }
        guard let response = answered["response"] else { throw StatusError.internalError("no response provided") }
        let status = response["result"]?["status"]?.string ?? ""
        guard status == "Success" else {
            let message = response["result"]?["message"]?.string ?? ""
            let text = "response.result.status was '\(status)', not 'Success'"
            throw StatusError.internalError(message.isEmpty ? text : message)
        }
        let converted = response["convertedObjects"]?.array ?? []
        guard converted.count == objects.count else {
            throw StatusError.internalError(
                "webhook returned \(converted.count) objects, expected \(objects.count)"
            )
        }
        return converted
    }

    private static func check(_ review: JSONValue, answers kind: GroupVersionKind, _ uid: String) throws {
        let found = GroupVersionKind(
            apiVersion: review["apiVersion"]?.string ?? "",
            kind: review["kind"]?.string ?? ""
        )
        guard found == kind else {
            throw StatusError.internalError("expected webhook response of \(kind), got \(found)")
        }
        guard let response = review["response"], response["uid"]?.string != uid else { return }
        let answered = response["uid"]?.string ?? ""
        throw StatusError.internalError("expected response.uid=\"\(uid)\", got \"\(answered)\"")
    }

    /// Validates a converted object and returns its bytes. The webhook may change only labels and annotations of the
    /// metadata.
    private static func checked(
        _ object: JSONValue,
        original: JSONValue,
        apiVersion: String,
        kind: GroupVersionKind
    ) throws -> [UInt8] {
        func fail(_ text: String) -> StatusError {
            .internalError("conversion webhook for \(kind) returned invalid converted object: \(text)")
        }
        guard object["apiVersion"]?.string == apiVersion else {
            let found = object["apiVersion"]?.string ?? ""
            throw fail("invalid groupVersion (received \(found) expected \(apiVersion))")
        }
        guard object["kind"] == original["kind"] else { throw fail("invalid kind") }
        var metadata = original["metadata"]?.object ?? [:]
        for name in ["name", "namespace", "uid"] where object["metadata"]?[name] != metadata[name] {
            throw fail("must have the same \(name)")
        }
        metadata["labels"] = object["metadata"]?["labels"]
        metadata["annotations"] = object["metadata"]?["annotations"]
        var result = object.object ?? [:]
        result["metadata"] = .object(metadata)
        let message = try Message(Unstructured.Object.schema, json: JSONValue.object(result).encoded)
        return MessageJSONEncoder.encode(message) + [UInt8(ascii: "\n")]
    }
}
