package import Linux

extension MountTable {
    /// Returns the mount that a directory lies on, or would if it were made. Blocks.
    package func holder(of directory: String) -> Entry? {
        let place = ((try? Descriptor(path: directory, [.readOnly, .directory]))?.path ?? directory) + "/"
        let above = self.entries.filter { $0.target == "/" || place.hasPrefix($0.target + "/") }
        // Of two mounts at one place, the later one counts.
        return above.reversed().max { $0.target.utf8.count < $1.target.utf8.count }
    }
}
