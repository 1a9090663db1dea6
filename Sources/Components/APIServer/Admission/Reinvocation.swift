internal import Wire

/// The reinvocation state: tracks the mutating webhooks to call again for a write.
///
/// As in Kubernetes, a webhook that changes the object makes all steps run a second time. That pass again calls the
/// webhooks with `reinvocationPolicy: IfNeeded` that ran before the change.
struct Reinvocation: Sendable {
    /// True during the second pass.
    private(set) var isAgain = false
    /// True once a webhook has changed the object.
    private(set) var hasMutated = false
    private var asked: Set<WebhookHook> = []
    private var due: Set<WebhookHook> = []
    /// The object as the webhooks left it.
    private var left: Message?

    /// Starts the reinvocation pass if one is due, and returns true if it did.
    mutating func begin() -> Bool {
        guard self.hasMutated, !self.isAgain else { return false }
        self.isAgain = true
        return true
    }

    /// Starts the webhooks' turn. If other steps changed the object since the last turn, all become due for
    /// reinvocation.
    mutating func webhooksBegin(with object: Message) {
        if self.isAgain, self.left != object { self.requireAll() }
    }

    func admits(_ hook: WebhookHook) -> Bool { !self.isAgain || self.due.contains(hook) }

    mutating func wasAsked(_ hook: WebhookHook, hasChanged: Bool) {
        if hasChanged {
            self.requireAll()
            self.hasMutated = true
        }
        if hook.isReinvoked { self.asked.insert(hook) }
    }

    mutating func webhooksEnd(with object: Message) { self.left = object }

    private mutating func requireAll() {
        self.due.formUnion(self.asked)
        self.asked = []
    }
}
