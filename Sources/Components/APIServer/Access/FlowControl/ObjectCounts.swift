internal import Core
internal import KubernetesAPI
internal import Store
internal import Synchronization

/// Object counts per resource, as of the last poll. State: `Mutex`.
final class ObjectCounts: Sendable {
    private static let interval = Duration.seconds(60)

    private let stored: StoredObjects
    private let counts = Mutex<[GroupResource: Int]>([:])

    init(_ stored: StoredObjects) {
        self.stored = stored
    }

    /// Returns the number of objects of a resource, or 0 if it is unknown.
    func count(of resource: GroupResource) -> Int { self.counts.withLock { $0[resource] ?? 0 } }

    /// The known counts of all resources.
    var all: [GroupResource: Int] { self.counts.withLock { $0 } }

    /// Polls the counts periodically until the task is cancelled.
    func run() async {
        repeat {
            await self.look()
        } while (try? await self.stored.clock.tick(every: Self.interval)) != nil
    }

    /// Polls the counts once.
    func look() async {
        var seen: Set<String> = []
        for group in self.stored.resources.groups {
            for definition in self.stored.resources.resources(group: group.group, version: group.version) {
                guard let codec = self.stored.codec(of: definition), seen.insert(codec.keys.prefix).inserted else {
                    continue
                }
                let range = codec.keys.range(namespace: nil)
                let count = try? await self.stored.store.count(
                    start: range.start,
                    end: range.end,
                    revision: ReadRevision.recent
                )
                guard let count else { continue }
                self.counts.withLock { $0[definition.groupResource] = Int(count) }
            }
        }
    }
}
