internal import Wire

/// Of the two ways to use a volume a capability has one, even if nothing more is said of it.
extension CSI.VolumeCapability {
    /// It is a device.
    var isBlock: Bool { self.underlying.has(1) }
    /// It has a file system.
    var isMount: Bool { self.underlying.has(2) }
}
