/// A request to raise an alarm or to clear alarms.
package struct AlarmChange: Hashable, Sendable {
    /// True to activate the alarm, false to clear it.
    package var isActivation: Bool
    /// The member ID. When alarms are cleared, 0 means all members.
    package var member: UInt64
    /// The alarm type. When alarms are cleared, nil means all types.
    package var kind: Alarm.Kind?

    /// Returns a change that raises an alarm.
    package static func activate(_ alarm: Alarm) -> AlarmChange {
        AlarmChange(isActivation: true, member: alarm.member, kind: alarm.kind)
    }

    /// Returns a change that clears the matching alarms.
    package static func deactivate(member: UInt64, kind: Alarm.Kind?) -> AlarmChange {
        AlarmChange(isActivation: false, member: member, kind: kind)
    }
}

extension AlarmChange {
    func write(to writer: inout ByteWriter) {
        writer.write(UInt8(self.isActivation ? 1 : 0))
        writer.write(self.kind?.rawValue ?? 0)
        writer.write(Int64(bitPattern: self.member))
    }

    init(from reader: inout ByteReader) throws(MVCCError) {
        let isActivation = try reader.byte() != 0
        let number = try reader.byte()
        let kind = Alarm.Kind(rawValue: number)
        guard kind != nil || (number == 0 && !isActivation) else { throw ByteReader.broken }
        let member = UInt64(bitPattern: try reader.number())
        self.init(isActivation: isActivation, member: member, kind: kind)
    }
}
