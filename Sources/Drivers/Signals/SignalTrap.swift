@preconcurrency internal import Dispatch

/// Signals as an asynchronous sequence. A target apart from `Linux`, which the shim links and which starts no threads.
package enum SignalTrap {
    private static let queue = DispatchQueue(label: "martlet.signals")

    /// The signals that arrive from the return on, in place of their default action. Several of one number may be
    /// reported as one. The stream ends when its reader is cancelled.
    package static func stream(of numbers: Int32...) async -> AsyncStream<Int32> {
        let (stream, continuation) = AsyncStream.makeStream(of: Int32.self)
        let sources = numbers.map { DispatchSource.makeSignalSource(signal: $0, queue: Self.queue) }
        for (number, source) in zip(numbers, sources) {
            source.setEventHandler { continuation.yield(number) }
            await withCheckedContinuation { (registration: CheckedContinuation<Void, Never>) in
                source.setRegistrationHandler { registration.resume() }
                source.resume()
            }
        }
        continuation.onTermination = { _ in for source in sources { source.cancel() } }
        return stream
    }
}
