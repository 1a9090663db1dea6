import ControllerRuntime
import Controllers
import Core
import KubernetesAPI
import KubernetesClient
import Testing

/// One controller of a simulation with its queue.
protocol Loop {
    /// The controller's name.
    var name: String { get }
    /// What is looked at; nil: all custom resources.
    var stores: [(GroupVersionResource?, [ObjectIndex])] { get }
    mutating func changed(_ resource: GroupVersionResource, _ change: ObjectChange, _ world: World)
    /// Works on one key; nil when none is due.
    mutating func step(_ world: World, now: Instant, answer: (Inquiry) -> Reconciliation) -> Reconciliation?
}

struct ControllerLoop<C: Controller>: Loop {
    let controller: C
    private var queue = WorkQueue<C.Key>()

    var name: String { C.name }

    init(controller: C) {
        self.controller = controller
    }

    var stores: [(GroupVersionResource?, [ObjectIndex])] {
        self.controller.watches.map { ($0.resource, $0.indexes) }
    }

    mutating func changed(_ resource: GroupVersionResource, _ change: ObjectChange, _ world: World) {
        let isCustom = ResourceRegistry.withAllFeatures.resource(resource) == nil
        for watch in self.controller.watches where isCustom ? watch.resource == nil : watch.resource == resource {
            // The time counts only for the queue's metrics.
            let now = Instant(nanosecondsSinceEpoch: 0)
            for key in watch.keys(resource, change, world) { self.queue.add(key, now: now) }
        }
    }

    mutating func step(_ world: World, now: Instant, answer: (Inquiry) -> Reconciliation) -> Reconciliation? {
        guard case .key(let key) = self.queue.next(now: now) else { return nil }
        // A controller waits only for the informers of its watches, so any other cache may still be empty.
        let check = ReadCheck(watched: self.controller.watches.compactMap { $0.scope() })
        defer { #expect(check.unwatchedKind == nil, "\(C.name) reads what it does not watch") }
        var result = self.controller.reconcile(key, world.checked(by: check), now: now)
        while let inquiry = result.inquiry {
            let events = result.events
            result = answer(inquiry)
            result.events = events + result.events
        }
        if let moment = result.requeueAt { self.queue.add(key, at: moment) }
        self.queue.finish(key, now: now)
        return result
    }
}
