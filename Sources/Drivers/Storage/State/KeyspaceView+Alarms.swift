package import MVCC

extension KeyspaceView {
    static let alarmsKey = Array("alarms".utf8)

    /// The alarms as they are stored.
    package func alarms() throws(MVCCError) -> AlarmSet {
        switch self.transaction.with(Self.alarmsKey, in: self.trees.numbers, { AlarmSet(encoded: $0) }) {
        case .found(let alarms?): return alarms
        case .found(nil): throw MVCCError(.corrupt, "the stored alarms are corrupt")
        case .absent: return AlarmSet()
        case .failed(let error): throw MVCCError(error)
        }
    }
}

extension KeyspaceChange {
    package func setAlarms(_ alarms: AlarmSet) throws(MVCCError) {
        try self.transaction.store(Self.alarmsKey, alarms.encoded(), in: self.trees.numbers)
    }
}
