internal import ArgumentParser
internal import Core

/// A flag's duration in Go's syntax: `90s`, `1h30m`.
struct DurationArgument: ExpressibleByArgument {
    var value: Duration

    init(seconds: Int) { self.value = .seconds(seconds) }

    init?(argument: String) {
        guard let nanoseconds = DurationText.decode(argument) else { return nil }
        self.value = .nanoseconds(nanoseconds)
    }

    /// The duration as a time limit, for which zero means none.
    var limit: Duration? { self.value > .zero ? self.value : nil }

    var defaultValueDescription: String { DurationText.encode(nanoseconds: self.value.nanoseconds) }
}
