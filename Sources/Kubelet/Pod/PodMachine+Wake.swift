internal import Core

/// When the machine has to look again although nothing happened.
extension PodMachine {
    func nextDue(now: Instant) -> Instant? {
        var moments: [Instant?] = [self.cleanupRetryAt]
        moments += self.stops.values.filter { !$0.isAsked }.map(\.deadline)
        if !self.isStopping {
            moments += [self.deadline, self.sandboxRetryAt, self.volumesRefreshAt, self.resize.retryAt]
            if case .failed(let retryAt) = self.volumes { moments.append(retryAt) }
            for (name, track) in self.tracks {
                moments += [track.retryAt, track.probes?.nextRun]
                if case .failed(let reason, let at, let retryAt) = track.image {
                    moments.append(retryAt)
                    if case .due(let due) = track.imageRecheck { moments.append(due) }
                    if reason.reason == "ErrImagePull" { moments.append(at + Self.pullErrorShown) }
                }
                if let latest = self.observation?.latest(name), latest.state == .exited, !track.isStarting {
                    moments.append(track.crashBackOff.retry(after: self.ends[latest.id] ?? now))
                }
            }
        }
        return moments.compactMap { $0 }.filter { $0 > now }.min()
    }
}
