internal import Core
internal import Linux

extension CgroupDriver {
    /// The cgroup writer for this driver on this machine. Blocking.
    func writer(clock: any WallClock) throws -> any CgroupWriter {
        let system = LinuxSystemCalls()
        let layout = CgroupLayout(try system.mountTable())
        let files = CgroupFileWriter(layout: layout, driver: self, system: system, clock: clock)
        return self == .systemd ? SystemdCgroupWriter(files: files) : files
    }
}
