internal import NIOCore

/// Runs a `LivenessMachine` on the clock of an event loop. Confined to that loop.
final class LivenessTimer {
    private let eventLoop: any EventLoop
    /// The callback for the machine's decisions, including `.none`.
    private let act: (LivenessMachine.Action) -> Void
    private var machine: LivenessMachine
    private var timer: Scheduled<Void>?
    private var firesAt = NIODeadline.distantFuture

    init(
        limits: LivenessMachine.Limits,
        eventLoop: any EventLoop,
        act: @escaping (LivenessMachine.Action) -> Void
    ) {
        self.eventLoop = eventLoop
        self.machine = LivenessMachine(limits: limits, now: eventLoop.now)
        self.act = act
        self.schedule()
    }

    func heard() {
        self.machine.heard(now: self.eventLoop.now)
    }

    func headBegan() {
        self.machine.headBegan(now: self.eventLoop.now)
        self.schedule()
    }

    func headArrived() {
        self.machine.headArrived()
    }

    func exchangesChanged(count: Int) {
        self.machine.exchangesChanged(count: count, now: self.eventLoop.now)
        self.schedule()
    }

    /// Must be called when the connection is gone.
    func stop() {
        self.timer?.cancel()
        self.timer = nil
        self.firesAt = .now()
    }

    /// Schedules the timer. A postponed deadline is noticed when the timer fires, so activity costs no rescheduling.
    private func schedule() {
        let deadline = self.machine.deadline
        guard deadline < self.firesAt else { return }
        self.timer?.cancel()
        self.firesAt = deadline
        self.timer = self.eventLoop.assumeIsolated().scheduleTask(deadline: deadline) { self.fire() }
    }

    private func fire() {
        self.timer = nil
        self.firesAt = .distantFuture
        let action = self.machine.timerFired(now: self.eventLoop.now)
        // Closing may take a while, and the passed deadline would fire again and again.
        if case .close = action { self.stop() } else { self.schedule() }
        self.act(action)
    }
}
