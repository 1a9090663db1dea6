internal import Core
internal import Linux
internal import Systemd

extension CgroupDriver {
    /// The cgroup writer for this driver on this machine. Blocking.
    func writer(clock: any WallClock) throws -> any CgroupWriter {
        let system = LinuxSystemCalls()
        let layout = CgroupLayout(try system.mountTable())
        let files = CgroupFileWriter(layout: layout, driver: self, system: system, clock: clock)
        guard self == .systemd else { return files }
        guard let manager = UnitManager.system else {
            throw OperationError("the cgroup driver is systemd, but process 1 is not: use cgroupfs")
        }
        return SystemdCgroupWriter(files: files, manager: manager)
    }
}
