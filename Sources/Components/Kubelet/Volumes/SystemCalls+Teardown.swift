package import Linux

extension SystemCalls {
    /// Lets a bind mount receive the mounts of its origin, and send nothing back. A disk that the host later mounts
    /// right on the origin covers the bind mount too, and would otherwise be unmounted with it. Blocking.
    func shieldOrigin(ofBindAt target: String) throws(SyscallError) {
        try self.mount(Mount(source: "none", target: target, flags: .slave))
        try self.mount(Mount(source: "none", target: target, flags: .shared))
    }

    /// Unmounts what pods have left below a path, newest first. Blocking.
    ///
    /// What the host has mounted inside a `local` volume or a `subPath` also shows below the pod's bind mount. It stays
    /// at its origin, to which an unmount would otherwise propagate (mount_namespaces(7)).
    /// - Parameters:
    ///   - path: an absolute path without symbolic links.
    ///   - includingIt: whether the mounts at the path itself go too.
    package func unmount(below path: String, includingIt: Bool) throws(SyscallError) {
        let table = try self.mountTable()
        let entries = table.entries(below: path).filter { includingIt || $0.target != path }
        var remaining = entries
        for bind in entries where bind.isBoundFromVolume {
            let others = remaining.filter { !$0.target.hasPrefix(bind.target + "/") }
            guard others.count < remaining.count else { continue }
            // An unmount does not propagate to a copy that has inner mounts, so each copy is detached by itself.
            let copies = table.entries.filter { $0.isCopy(of: bind) }
            for entry in [bind] + copies {
                try self.mount(Mount(source: "none", target: entry.target, flags: [.private, .recursive]))
            }
            // The inner mounts are detached together with these.
            remaining = others + copies
        }
        for entry in remaining.reversed() { try self.unmount(entry.target) }
    }
}

extension MountTable.Entry {
    private var names: [Substring] { self.target.split(separator: "/") }

    /// True at the places that `PodPaths` gives to `local` volumes and subpaths.
    fileprivate var isBoundFromVolume: Bool {
        HostMounter.isLocalVolume(at: self.target) || self.names.dropLast(3).last == "volume-subpaths"
    }

    /// True if this is a pod's bind mount as it shows at a second path of the kubelet's directory.
    fileprivate func isCopy(of bind: Self) -> Bool {
        // At both kinds of places, the last five names include the pod's UID.
        self.target != bind.target && self.source == bind.source && self.root == bind.root
            && self.names.suffix(5) == bind.names.suffix(5)
    }
}
