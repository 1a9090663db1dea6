#if DEBUG
    internal import Synchronization
#endif

/// Counts the work that is done on messages, so that tests can tell how it grows with their size. A step is the lookup
/// of a field, or the conversion of one element of a list or map. Only a debug build counts.
///
/// State: atomic values.
package enum FieldSteps {
    #if DEBUG
        private static let isCounting = Atomic(false)
        private static let total = Atomic(0)
    #endif

    /// The steps of the whole process since this was first read; nil in a release build.
    package static var count: Int? {
        #if DEBUG
            Self.isCounting.store(true, ordering: .relaxed)
            return Self.total.load(ordering: .relaxed)
        #else
            return nil
        #endif
    }

    @inline(__always) static func add(_ steps: Int) {
        #if DEBUG
            if Self.isCounting.load(ordering: .relaxed) { Self.total.wrappingAdd(steps, ordering: .relaxed) }
        #endif
    }
}
