internal import Documents
internal import KubernetesAPI
internal import Transport

/// Asks a webhook about a write (AdmissionReview v1).
struct WebhookDispatcher: Sendable {
    private struct Failure: Error {
        var text: String
    }

    let stored: StoredObjects
    let servers: RemoteServers
    let makeUID: @Sendable () -> String

    /// Calls a webhook, and returns its response if it allows the write; nil if the call failed and failures are
    /// ignored.
    /// - Throws: the webhook's denial, or the failure of the call.
    func ask(
        _ hook: WebhookHook,
        _ attributes: AdmissionAttributes,
        in view: AdmissionView
    ) async throws -> AdmissionV1.AdmissionResponse? {
        if attributes.isDryRun, hook.hasSideEffects { throw WebhookError.noDryRun(hook) }
        let response: AdmissionV1.AdmissionResponse
        do {
            response = try await self.call(hook, attributes: attributes, view: view)
        } catch {
            try Task.checkCancellation()
            guard !hook.ignoresFailures else { return nil }
            throw WebhookError.failed(hook, (error as? Failure)?.text ?? "\(error)")
        }
        for (key, value) in response.auditAnnotations { attributes.notes.annotate("\(hook.name)/\(key)", value) }
        for warning in response.warnings { attributes.notes.warn(warning) }
        guard response.allowed else { throw WebhookError.denied(hook, response.status) }
        return response
    }

    private func call(
        _ hook: WebhookHook,
        attributes: AdmissionAttributes,
        view: AdmissionView
    ) async throws -> AdmissionV1.AdmissionResponse {
        let request = self.request(attributes, in: view)
        let review = AdmissionV1.AdmissionReview { $0.request = request }
        let answer: RemoteServers.Answer
        do {
            answer = try await WebhookServices(stored: self.stored).post(
                MessageJSONEncoder.encode(review.underlying),
                to: .init(hook.client),
                timeoutSeconds: Int(hook.timeoutSeconds),
                through: self.servers
            )
        } catch {
            throw Failure(text: "failed to call webhook: \(error)")
        }
        guard (200..<300).contains(answer.status) else {
            let text = String(decoding: answer.bytes.prefix(1024), as: UTF8.self)
            throw Failure(
                text: "failed to call webhook: an error on the server (\(GoSyntax.quoted(text))) has prevented "
                    + "the request from succeeding"
            )
        }
        return try Self.response(answer.bytes, uid: request.uid)
    }

    private static func response(_ bytes: [UInt8], uid: String) throws -> AdmissionV1.AdmissionResponse {
        let message: Message
        let value: JSONValue
        do {
            value = try JSONParser.parse(bytes)
            var decoder = MessageJSONDecoder()
            message = try decoder.decode(value, as: AdmissionV1.AdmissionReview.schema)
        } catch {
            throw Failure(text: "received invalid webhook response: \(error)")
        }
        let kind = GroupVersionKind(
            apiVersion: value["apiVersion"]?.string ?? "",
            kind: value["kind"]?.string ?? ""
        )
        guard kind == AdmissionV1.AdmissionReview.groupVersionKind else {
            throw Failure(
                text: "received invalid webhook response: expected webhook response of "
                    + "\(AdmissionV1.AdmissionReview.groupVersionKind), got \(kind)"
            )
        }
        guard let response = AdmissionV1.AdmissionReview(underlying: message).response else {
            throw Failure(text: "received invalid webhook response: webhook response was absent")
        }
        guard response.uid == uid else {
            throw Failure(
                text: "received invalid webhook response: expected response.uid=\"\(uid)\", got "
                    + "\"\(response.uid)\""
            )
        }
        if !response.patch.isEmpty, response.patchType != .jsonPatch {
            throw Failure(
                text: "received invalid webhook response: webhook returned invalid response.patchType of "
                    + "\"\(response.patchType ?? .unset)\""
            )
        }
        if response.allowed, !response.patch.isEmpty {
            let patch = try? JSONParser.parse(response.patch)
            guard patch == .some(.null) || patch?.array?.allSatisfy({ $0.object != nil }) == true else {
                throw Failure(text: "received undecodable patch in webhook response: not a JSON list of operations")
            }
        }
        return response
    }

    private func request(_ attributes: AdmissionAttributes, in view: AdmissionView) -> AdmissionV1.AdmissionRequest {
        var request = AdmissionRequestMaker.request(attributes, as: view.definition)
        request.uid = self.makeUID()
        if attributes.operation != .delete { request.object.raw = MessageJSONEncoder.encode(view.object) }
        if let old = view.old { request.oldObject.raw = MessageJSONEncoder.encode(old) }
        return request
    }
}

extension WebhookDispatcher {
    /// The errors for a write that a webhook denies or whose webhook call fails, in Kubernetes' wording.
    enum WebhookError {
        static func denied(_ hook: WebhookHook, _ status: MetaV1.Status?) -> StatusError {
            var status = status ?? MetaV1.Status()
            if !(400...999).contains(status.code) { status.code = status.reason == .forbidden ? 403 : 400 }
            status.status = "Failure"
            let denied = "admission webhook \"\(hook.name)\" denied the request"
            if !status.message.isEmpty {
                status.message = "\(denied): \(status.message)"
            } else if !status.reason.isEmpty {
                status.message = "\(denied): \(status.reason)"
            } else {
                status.message = "\(denied) without explanation"
            }
            return StatusError(status)
        }

        static func failed(_ hook: WebhookHook, _ cause: String) -> StatusError {
            .internalError("failed calling webhook \"\(hook.name)\": \(cause)")
        }

        static func noDryRun(_ hook: WebhookHook) -> StatusError {
            .badRequest("admission webhook \"\(hook.name)\" does not support dry run")
        }
    }
}
