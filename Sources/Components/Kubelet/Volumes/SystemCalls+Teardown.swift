package import Linux

extension SystemCalls {
    /// Lets a bind mount receive the mounts of its origin, and send nothing back. A disk that the host later mounts
    /// right on the origin covers the bind mount too, and would otherwise be unmounted with it. Blocking.
    func shieldOrigin(ofBindAt target: String) throws(SyscallError) {
        try self.mount(Mount(source: "none", target: target, flags: .slave))
        try self.mount(Mount(source: "none", target: target, flags: .shared))
    }

    /// Unmounts what pods have left, newest first. Blocking.
    ///
    /// What the host has mounted inside a `local` volume or a `subPath` also shows below the pod's bind mount. It stays
    /// at its origin, to which an unmount would otherwise propagate (mount_namespaces(7)).
    package func unmount(all entries: [MountTable.Entry]) throws(SyscallError) {
        var remaining = entries
        for bind in entries where bind.isBoundFromVolume {
            let others = remaining.filter { !$0.target.hasPrefix(bind.target + "/") }
            guard others.count < remaining.count else { continue }
            try self.mount(Mount(source: "none", target: bind.target, flags: [.private, .recursive]))
            // The inner mounts are detached together with this one.
            remaining = others
        }
        for entry in remaining.reversed() { try self.unmount(entry.target) }
    }
}

extension MountTable.Entry {
    /// True at the places that `PodPaths` gives to `local` volumes and subpaths.
    fileprivate var isBoundFromVolume: Bool {
        let names = self.target.split(separator: "/")
        return names.dropLast().last == "kubernetes.io~local-volume" || names.dropLast(3).last == "volume-subpaths"
    }
}
