/// The reinvocation state: tracks the mutating policies and webhooks to call again for a write.
///
/// As in Kubernetes, a policy or webhook that changes the object makes all steps run a second time. That pass again
/// calls those with `reinvocationPolicy: IfNeeded` that ran before the change. There is no third pass, so mutators that
/// undo each other's changes cannot loop.
struct Reinvocation: Sendable {
    /// The state of one plugin, whose mutators are identified by `Key`.
    struct Plugin<Key: Hashable & Sendable>: Sendable {
        /// True during the second pass.
        fileprivate var isAgain = false
        fileprivate var hasMutated = false
        private var asked: Set<Key> = []
        private var due: Set<Key> = []
        /// The object as the plugin left it.
        private var left: Message?

        /// Starts the plugin's turn. If other steps changed the object since the last turn, all mutators become due.
        mutating func begin(with object: Message) {
            if self.isAgain, self.left != object { self.noteMutation() }
        }

        func admits(_ key: Key) -> Bool { !self.isAgain || self.due.contains(key) }

        /// Makes the mutators that are remembered so far due for the second pass.
        mutating func noteMutation() {
            self.hasMutated = true
            self.due.formUnion(self.asked)
            self.asked = []
        }

        /// Notes that a mutator has run, and wants to run again after a change.
        mutating func remember(_ key: Key) { self.asked.insert(key) }

        mutating func end(with object: Message) { self.left = object }
    }

    /// A policy is identified by its own name, its binding's and its parameter's.
    var policies = Plugin<[String]>()
    var webhooks = Plugin<WebhookHook>()

    /// True once a policy or a webhook has changed the object.
    var hasMutated: Bool { self.policies.hasMutated || self.webhooks.hasMutated }

    /// Starts the reinvocation pass if one is due, and returns true if it did.
    mutating func begin() -> Bool {
        guard self.hasMutated, !self.webhooks.isAgain else { return false }
        self.policies.isAgain = true
        self.webhooks.isAgain = true
        return true
    }
}
