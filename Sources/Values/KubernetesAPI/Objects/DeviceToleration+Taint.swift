extension ResourceV1.DeviceToleration {
    /// True if the toleration matches the taint, for however long (KEP-5055).
    package func tolerates(_ taint: ResourceV1.DeviceTaint) -> Bool {
        guard self.effect.isEmpty || self.effect == taint.effect, self.key.isEmpty || self.key == taint.key else {
            return false
        }
        if self.operator == .exists { return true }
        return (self.operator.isEmpty || self.operator == .equal) && self.value == taint.value
    }
}

extension ResourceV1.DeviceTaint {
    /// True if the taint keeps the claims that do not tolerate it off its device.
    package var repels: Bool { self.effect == .noSchedule || self.effect == .noExecute }
}

extension ResourceV1.DeviceTaintRule {
    /// The taint that the rule puts on a device; nil if it does not select it. Without a selector it selects none.
    package func taint(driver: String, pool: String, device: String) -> ResourceV1.DeviceTaint? {
        guard let selector = self.spec.deviceSelector else { return nil }
        let wanted = (selector.driver ?? driver, selector.pool ?? pool, selector.device ?? device)
        return wanted == (driver, pool, device) ? self.spec.taint : nil
    }
}
