internal import Core
internal import KubernetesAPI
internal import Synchronization

/// Refuses events beyond the limits of the plugin's configuration. State: `Mutex`.
final class EventRateLimit: AdmissionStep {
    private let limits: [EventLimit]
    private let clock: any WallClock
    /// The token buckets of each limit.
    private let buckets: Mutex<[TokenBuckets]>

    /// - Throws: if the plugin is enabled without any limit.
    init(_ limits: [EventLimit], clock: any WallClock) throws {
        guard !limits.isEmpty else {
            throw ConfigurationError(
                description: "couldn't init admission plugin \"EventRateLimit\": limits must not be empty: set them in "
                    + "the file of --admission-control-config-file"
            )
        }
        self.limits = limits
        self.clock = clock
        self.buckets = Mutex(limits.map { TokenBuckets(rate: $0.rate, size: $0.burst, countMax: $0.bucketsMax) })
    }

    func validate(_ attributes: inout AdmissionAttributes) async throws {
        guard attributes.operation == .create || attributes.operation == .update, !attributes.isDryRun,
            let event = attributes.object.as(CoreV1.Event.self)
        else { return }
        let keys = self.limits.map { Self.key($0.kind, of: event, in: attributes) }
        let now = self.clock.now()
        // Every limit counts the event, whatever the others say.
        let isWithin = self.buckets.withLock { buckets in
            keys.enumerated().map { buckets[$0.offset].take(from: $0.element, now: now) }
        }
        let rejections = keys.indices.filter { !isWithin[$0] }.map { index in
            "Too many requests: limit reached on type \(self.limits[index].kind.rawValue) for key \(keys[index])"
        }
        guard !rejections.isEmpty else { return }
        let text = rejections.count == 1 ? rejections[0] : "[\(rejections.joined(separator: ", "))]"
        throw StatusError(.tooManyRequests, "Too many requests: \(text)")
    }

    private static func key(_ kind: EventLimit.Kind, of event: CoreV1.Event, in attributes: AdmissionAttributes)
        -> String
    {
        switch kind {
        case .server: return ""
        case .namespace: return attributes.namespace
        case .user: return attributes.user.name
        case .sourceAndObject:
            let object = event.involvedObject
            return [
                event.source.component, event.source.host, object.kind, object.namespace, object.name, object.uid,
                object.apiVersion,
            ].joined()
        }
    }
}
