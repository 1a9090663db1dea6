internal import Linux

extension RuntimePaths {
    /// Makes the directories of what runs, which nobody but root may enter: the set-user-id programs of images would
    /// make root of any user who reaches them. What an earlier version left open is closed.
    func restrict() throws {
        for path in [self.sandboxes, self.networkNamespaces, self.sockets, self.ociState] {
            try Files.makeRestricted(path)
        }
        // The processes of a pod with a user namespace come this way to their root directory (`makeBundle`).
        try Files.makeRestricted(self.bundles, mode: 0o711)
        // Whoever runs by now has its root, and needs no way there any more.
        for id in try Files.names(in: self.bundles) { try Files.setMode(self.bundle(id), 0o700) }
    }

    /// Makes a container's bundle with its root directory; returns the latter.
    /// - Parameter users: the ids of its pod's user namespace, whose root has to get to the directory.
    func makeBundle(_ id: String, users: IdentityMap?) throws -> String {
        let (bundle, root) = (self.bundle(id), self.bundle(id) + "/rootfs")
        try Files.makeRestricted(bundle)
        try Files.makeDirectories(root, mode: 0o711)
        guard let group = users?.root?.group else { return root }
        try Files.setOwner(bundle, user: 0, group: group)
        try Files.setMode(bundle, 0o710)
        return root
    }
}
