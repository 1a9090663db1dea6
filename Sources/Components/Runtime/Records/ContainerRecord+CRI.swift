internal import Linux

extension ContainerRecord {
    /// A container as CRI reports it.
    var status: CRI.ContainerStatus {
        let config = self.config
        return CRI.ContainerStatus {
            $0.id = self.id
            $0.metadata = config.metadata
            $0.state = self.state.wire
            $0.createdAt = self.createdAt
            $0.startedAt = self.startedAt
            $0.finishedAt = self.finishedAt
            $0.exitCode = self.exitCode
            $0.image = config.image
            $0.imageRef = self.imageReference
            $0.imageId = self.imageID
            $0.reason = self.reason
            $0.message = self.message
            $0.labels = config.labels
            $0.annotations = config.annotations
            $0.mounts = config.mounts
            $0.logPath = self.logPath
            $0.stopSignal = config.stopSignal.number == nil ? CRI.Signal(number: self.stopSignal) : config.stopSignal
            $0.resources = CRI.ContainerResources { $0.linux = config.linux.resources }
            $0.user = CRI.ContainerUser {
                $0.linux = CRI.LinuxContainerUser {
                    $0.uid = Int64(self.user.user)
                    $0.gid = Int64(self.user.group)
                    $0.supplementalGroups = self.user.additionalGroups.map { Int64($0) }
                }
            }
        }
    }

    /// A container as CRI lists it.
    var summary: CRI.Container {
        let config = self.config
        return CRI.Container {
            $0.id = self.id
            $0.podSandboxId = self.sandboxID
            $0.metadata = config.metadata
            $0.image = config.image
            $0.imageRef = self.imageReference
            $0.imageId = self.imageID
            $0.state = self.state.wire
            $0.createdAt = self.createdAt
            $0.labels = config.labels
            $0.annotations = config.annotations
        }
    }
}

extension CRI.Signal {
    /// The kernel's numbers, in CRI's order: the named signals by the alphabet, and then the real-time ones.
    private static let numbers: [Int32] =
        """
        ABRT ALRM BUS CHLD CLD CONT FPE HUP ILL INT IO IOT KILL PIPE POLL PROF PWR QUIT SEGV STKFLT STOP SYS TERM \
        TRAP TSTP TTIN TTOU URG USR1 USR2 VTALRM WINCH XCPU XFSZ
        """.split(separator: " ").compactMap { Linux.Signal.number(String($0)) } + Array(Int32(34)...64)

    init(number: Int32) { self.init(rawValue: Self.numbers.firstIndex(of: number).map { Int32($0) + 1 } ?? 0) }

    /// The kernel's number; nil if the choice is left to the runtime.
    var number: Int32? {
        let index = Int(self.rawValue) - 1
        return Self.numbers.indices.contains(index) ? Self.numbers[index] : nil
    }
}

extension ContainerRecord.State {
    var wire: CRI.ContainerState {
        switch self {
        case .creating, .created: .containerCreated
        case .running: .containerRunning
        case .exited: .containerExited
        }
    }
}
