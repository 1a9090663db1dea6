/// The access type of a capability: block or mount. One of the two is always present, even if it is an empty message.
extension CSI.VolumeCapability {
    /// True if the volume is used as a block device.
    var isBlock: Bool { self.hasBlock }
}
