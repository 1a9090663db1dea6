internal import Core
internal import Linux
internal import Logging

/// Rotates the logs of running containers when they grow too large, and removes the oldest rotated files.
struct LogRotator: Sendable {
    let context: KubeletContext

    private static let interval = Duration.seconds(10)

    func run() async {
        while !Task.isCancelled {
            try? await self.context.clock.tick(every: Self.interval)
            guard !Task.isCancelled else { return }
            await self.rotateAll()
        }
    }

    func rotateAll() async {
        let root = self.context.configuration.podLogsDirectory
        let limit = self.context.configuration.logMaxBytes
        let large = (try? await FileThreads.run { ContainerLogRotation.largeFiles(below: root, limit: limit) }) ?? []
        // Nothing is asked of the runtime while all files are small, which is nearly always.
        guard !large.isEmpty, let containers = try? await self.context.cri.listContainers() else { return }
        for container in containers where container.state == .containerRunning {
            guard let status = try? await self.context.cri.containerStatus(container.id), large.contains(status.logPath)
            else {
                continue
            }
            await self.rotate(status.logPath, of: container.id)
        }
    }

    private func rotate(_ path: String, of id: String) async {
        let filesMax = self.context.configuration.logMaxFiles
        let now = self.context.clock.now()
        do {
            let aside = try await FileThreads.run {
                try ContainerLogRotation.setAside(path, filesMax: filesMax, now: now)
            }
            do {
                try await self.context.cri.reopenContainerLog(id)
            } catch {
                // The container still writes to the rotated file, so the file is moved back.
                try await FileThreads.run { try Files.rename(aside, to: path) }
                throw error
            }
        } catch {
            self.context.logger.warning(
                "failed to rotate container log",
                metadata: [LogKey.path: "\(path)", LogKey.error: "\(error)"]
            )
        }
    }
}
