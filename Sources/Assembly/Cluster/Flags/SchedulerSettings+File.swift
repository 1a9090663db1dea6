internal import Scheduler

extension SchedulerSettings {
    init(_ options: ClusterOptions) throws {
        try self.init(path: options.schedulerConfigPath, flag: "--scheduler-config")
    }

    /// Reads the KubeSchedulerConfiguration at a path, or takes the defaults if that is empty. Errors name the flag.
    package init(path: String, flag: String) throws {
        guard !path.isEmpty else {
            self.init()
            return
        }
        let text = try RequiredFile.read(path, flag: flag)
        do {
            try self.init(yaml: Array(text.utf8)) { try RequiredFile.read($0, flag: flag) }
        } catch {
            throw BootstrapError(.badOption, "\(flag) \(path): \(error)")
        }
    }
}
