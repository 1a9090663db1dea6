internal import ControllerRuntime
internal import Core
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient
internal import RPC

extension Reconciliation {
    /// A decision that waits for a call of the Controller service of a node's driver. The call goes through the API
    /// server and the node's kubelet, so that a node needs no right to read claims or to write volumes. CSI's calls are
    /// idempotent, so they can be made as inquiries.
    init<Request, Response>(
        calling method: RPCMethod<Request, Response>,
        _ request: Request,
        on node: String,
        then decide: @escaping @Sendable (Result<Response, GRPCStatus>) -> Reconciliation
    ) {
        var call = APIRequest(.create, CoreV1.Node.resource, name: node, subresource: "proxy/csi/\(method.name)")
        call.setBody(json: ["request": .string(Base64.encode(request.protobuf()))])
        self.init(asking: [call]) { decide(Self.response(in: $0[0])) }
    }

    private static func response<Response: TypedMessage>(in answer: Inquiry.Answer) -> Result<Response, GRPCStatus> {
        do {
            let json = try answer.get()
            let code = json["code"]?.integer.flatMap { GRPCCode(rawValue: Int($0)) } ?? .unknown
            guard code == .ok, let bytes = json["response"]?.string.flatMap({ Base64.decode($0).bytes }) else {
                return .failure(GRPCStatus(code, String(json["message"]?.string?.prefix(1024) ?? "")))
            }
            return .success(try Response(protobuf: bytes))
        } catch {
            return .failure(GRPCStatus(.unavailable, "\(error)"))
        }
    }

    /// A failure that is reported in a warning event, and retried with backoff.
    init(failing object: CoreV1.ObjectReference, reason: String, _ message: String) {
        self.init()
        self.events = [EventNote(object: object, type: .warning, reason: reason, message: message)]
        self.failure = ReconcileError(message)
    }

    /// A reconciliation that is repeated shortly, because the driver is still working or a cache is behind.
    init(pollingAfter now: Instant) {
        self.init()
        self.requeueAt = now + .seconds(2)
    }

    /// A decision on the JSON of an object as the server has it now: nil if there is none. Informers may be behind.
    init(
        reading key: ObjectKey,
        in resource: GroupVersionResource,
        then decide: @escaping @Sendable (JSONValue?) -> Reconciliation
    ) {
        self.init(asking: [APIRequest(.get, resource, namespace: key.namespace.nonEmpty, name: key.name)]) { answers in
            switch answers[0] {
            case .success(let object): decide(object)
            case .failure(let error as StatusError) where error.isNotFound: decide(nil)
            case .failure(let error): Reconciliation(failure: "\(error)")
            }
        }
    }

    /// A decision that is made only once the server agrees with the cache about an object, or about its absence.
    init<T: KubernetesObject>(
        confirming cached: T?,
        at key: ObjectKey,
        now: Instant,
        then decide: @escaping @Sendable () -> Reconciliation
    ) {
        let version = cached?.metadata.resourceVersion
        self.init(reading: key, in: T.resource) { json in
            if json?["metadata"]?["resourceVersion"]?.string == version { return decide() }
            do {
                // An object that does not decode would never come into the cache.
                if let json { _ = try DynamicObject(json: json).decoded(as: T.self) }
                return Reconciliation(pollingAfter: now)
            } catch {
                return Reconciliation(failure: "\(error)")
            }
        }
    }
}

extension GRPCStatus {
    /// True if the operation may still be in progress, so that the call should be repeated.
    var isUnderWay: Bool { self.code == .aborted || self.code == .deadlineExceeded }

    /// The text that the events of CSI's sidecars carry.
    var eventText: String { "rpc error: code = \(self.code.name) desc = \(self.message)" }
}
