internal import Core
internal import KubernetesAPI
internal import Logging
internal import Store
internal import Synchronization

/// Serves every resource: one implementation of reads, writes and watches over the schema, the strategies of the
/// resource table and the admission steps.
final class ResourceService: Sendable {
    let stored: StoredObjects
    let watchCaches: WatchCaches
    let admission: AdmissionChain
    /// The feature gates enabled beyond the defaults.
    let features: FeatureGates
    let clock: any WallClock
    let logger: Logger
    private let random: Mutex<any RandomNumberGenerator & Sendable>

    init(
        stored: StoredObjects,
        watchCaches: WatchCaches,
        admission: AdmissionChain,
        features: FeatureGates,
        clock: any WallClock,
        random: any RandomNumberGenerator & Sendable,
        logger: Logger
    ) {
        self.stored = stored
        self.watchCaches = watchCaches
        self.admission = admission
        self.features = features
        self.clock = clock
        self.random = Mutex(random)
        self.logger = logger
    }

    var resources: ResourceRegistry { self.stored.resources }
    var store: any KeyValueStore { self.stored.store }

    /// Resolves a request's path to a resource.
    func resolve(_ request: ServerRequest, past: PastStore? = nil) throws -> ResourceCall {
        let info = request.info
        let name = GroupVersionResource(group: info.group, version: info.version, resource: info.resource)
        guard let definition = self.resources.resource(name) else { throw StatusError.unknownPath }
        guard info.isPath(of: definition) else { throw StatusError.unknownPath }
        guard let codec = self.stored.codec(of: definition) else { throw StatusError.unknownPath }
        let problems = NameRules.pathSegment(info.name)
        guard problems.isEmpty else {
            let name = GoSyntax.quoted(info.name)
            throw StatusError.badRequest("Name parameter invalid: \(name): \(problems.joined(separator: ";"))")
        }
        return ResourceCall(
            definition: definition,
            codec: codec,
            request: request,
            namespace: definition.isNamespaced ? info.namespace : "",
            name: info.name,
            subresource: info.subresource,
            past: past
        )
    }

    func objects(of call: ResourceCall) -> ResourceStorage {
        self.stored.objects(call.codec, in: call.past)
    }

    func encoder(_ call: ResourceCall, _ representation: Representation) -> ObjectEncoder {
        ObjectEncoder(call: call, representation: representation, clock: self.clock)
    }

    func makeUID() -> String {
        self.random.withLock { generator in
            RandomText.uuid(using: &generator)
        }
    }

    func makeNameSuffix() -> String {
        self.random.withLock { generator in
            GeneratedName.suffix(using: &generator)
        }
    }

    /// Returns a random watch timeout of 30 to 60 minutes, in seconds.
    func randomWatchSeconds() -> Int64 {
        self.random.withLock { 1800 + Int64($0.next() % 1800) }
    }
}
