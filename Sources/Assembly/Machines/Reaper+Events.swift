internal import Glibc
package import Linux

extension Reaper {
    /// Waits for a signal. Returns all but SIGCHLD that have come, and the children that have ended.
    package func waitForEvents() throws -> (signals: [Int32], exits: [Exit]) {
        var poller = Poller()
        _ = poller.add(self.descriptor, for: .reading)
        try poller.wait(milliseconds: -1)
        var signals: [Int32] = []
        var exits: [Exit] = []
        while let signal = try self.nextSignal() { signals.append(signal) }
        while let exit = try self.nextExit() { exits.append(exit) }
        return (signals.filter { $0 != Signal.child }, exits)
    }

    /// Passes signals on to a child until it ends, and returns its status.
    /// - Parameter withheld: the signals that the child gets by itself.
    package func wait(for child: Int32, withholding withheld: Set<Int32> = []) throws -> Int32 {
        while true {
            let (signals, exits) = try self.waitForEvents()
            if let exit = exits.first(where: { $0.pid == child }) { return exit.status }
            for signal in signals where !withheld.contains(signal) { kill(child, signal) }
        }
    }
}
