@preconcurrency internal import Dispatch

/// Signals as an asynchronous sequence. It is not in `Linux`, because the shim links that target, which must start no
/// threads.
package enum SignalTrap {
    private static let queue = DispatchQueue(label: "martlet.signals")

    /// Returns a stream of the signals that arrive after this call returns, replacing their default action. Repeats of
    /// one signal may be merged. The stream ends when its reader is cancelled.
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
