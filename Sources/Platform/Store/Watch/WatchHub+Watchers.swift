internal import MVCC
internal import Synchronization

/// The watcher operations: register, poll, wait and unregister.
extension WatchHub {
    /// Registers a watcher and returns its ID.
    func register(_ range: KeyRange) -> UInt64 {
        self.state.withLock { state in
            defer { state.nextID += 1 }
            state.watcherCount += 1
            state.index.insert(state.nextID, range)
            return state.nextID
        }
    }

    /// Unregisters a watcher, which must not park again.
    func forget(_ id: UInt64, _ range: KeyRange) {
        self.state.withLock { state in
            _ = state.nudged.remove(id)
            state.watcherCount -= 1
            state.index.remove(id, range)
        }
    }

    /// Polls for a watcher's events from `cursor` on.
    func poll(_ range: KeyRange, from cursor: Int64) -> Step {
        self.state.withLock { state in
            if let failure = state.failure { return .ended(failure) }
            guard let found = state.window.changes(from: cursor, in: range, weightMax: Self.batchWeightMax) else {
                return .behind
            }
            guard found.events.isEmpty else { return .events(found.events, next: found.next) }
            let current = state.window.currentRevision
            return found.next > current ? .upToDate(current) : .events([], next: found.next)
        }
    }

    /// Waits until there may be events for the watcher. Returns the cursor to continue from, which is past the changes
    /// that its receiver took meanwhile.
    func park(
        _ id: UInt64,
        _ range: KeyRange,
        from cursor: Int64,
        receiver: (any WatchReceiver)? = nil
    ) async -> Int64 {
        await withTaskCancellationHandler {
            await withCheckedContinuation { continuation in
                let resumeAt = self.state.withLock { state -> Int64? in
                    let hasChanges = state.window.changes(from: cursor, in: range, weightMax: 1)?.events.isEmpty != true
                    let isNudged = state.nudged.remove(id) != nil
                    if hasChanges || isNudged || state.failure != nil || Task.isCancelled { return cursor }
                    state.parked[id] = Parked(
                        cursor: max(cursor, state.window.currentRevision + 1),
                        wake: continuation,
                        receiver: receiver
                    )
                    return nil
                }
                if let resumeAt { continuation.resume(returning: resumeAt) }
            }
        } onCancel: {
            self.nudge(id)
        }
    }

    /// Makes a watcher return from parking, now or from its next attempt.
    func nudge(_ id: UInt64) {
        let woken = self.state.withLock { state -> Woken? in
            guard !state.isTelling, let parked = state.parked.removeValue(forKey: id) else {
                state.nudged.insert(id)
                return nil
            }
            return (id, parked.wake, max(parked.cursor, state.window.currentRevision + 1))
        }
        if let woken { Self.resume([woken]) }
    }
}
