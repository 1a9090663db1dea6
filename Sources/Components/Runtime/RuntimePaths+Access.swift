internal import Linux

extension RuntimePaths {
    /// Creates the state directories so that only root may enter them, because images' setuid programs would give root
    /// to any user who reaches them.
    func restrict() throws {
        for path in [self.sandboxes, self.networkNamespaces, self.sockets, self.ociState] {
            try Files.makeRestricted(path)
        }
        // Processes in a user namespace must traverse this directory to reach their root (`makeBundle`).
        try Files.makeRestricted(self.bundles, mode: 0o711)
    }

    /// Creates a container's bundle and its root directory, and returns the root directory.
    /// - Parameter users: the ID mappings of the pod's user namespace, whose root user must reach the directory.
    func makeBundle(_ id: String, users: IdentityMap?) throws -> String {
        let bundle = self.bundle(id)
        let root = self.bundle(id) + "/rootfs"
        try Files.makeRestricted(bundle)
        try Files.makeDirectories(root, mode: 0o711)
        guard let group = users?.root?.group else { return root }
        try Files.setOwner(bundle, user: 0, group: group)
        try Files.setMode(bundle, 0o710)
        return root
    }
}
