internal import CCrash
internal import Glibc
internal import KubernetesClient
internal import Supervision

/// The memory in which one process leaves what its supervisor needs for a crash report.
struct CrashRecorder {
    /// The processor time after which work on one object is taken for an endless loop.
    private static var workSecondsMax: Int32 {
        #if DEBUG
            if getenv("MARTLET_FAIL_POINTS") != nil { return 2 }
        #endif
        return 30
    }

    private let record: SharedMemory
    private let work: SharedMemory

    /// A recorder for the process that is forked next.
    init() throws {
        self.record = try SharedMemory(sizeBytes: MemoryLayout<martlet_crash>.size)
        self.work = try SharedMemory(sizeBytes: WorkSlots.sizeBytes)
    }

    /// Starts recording crashes, and skipping objects that have caused two. Call it in the forked process.
    func install(history: CrashHistory) {
        // The memory is in use until the process ends.
        for memory in [self.record, self.work] { _ = Unmanaged.passRetained(memory) }
        martlet_record_crash(self.record.start.assumingMemoryBound(to: martlet_crash.self))
        let seconds = Self.workSecondsMax
        let quarantine = Quarantine(history: history, slots: WorkSlots(memory: self.work.start)) { isLimited in
            if isLimited { martlet_begin_time_limit(seconds) } else { martlet_end_time_limit() }
        }
        quarantine.install()
    }

    /// Returns the backtrace of the crashed thread, and the objects that it was working on. If no signal handler could
    /// run, as after SIGKILL or a stack overflow, there is no backtrace and the objects of all threads are returned.
    /// Call it in the supervisor, after the process has ended.
    func evidence() -> (frames: [UInt], suspects: [CrashSuspect]) {
        let crash = self.record.start.load(as: martlet_crash.self)
        let frames = withUnsafeBytes(of: crash.frames) {
            Array($0.assumingMemoryBound(to: UInt.self).prefix(max(0, Int(crash.frame_count))))
        }
        return withExtendedLifetime(self.work) {
            (frames, WorkSlots(memory: self.work.start).suspects(ofThread: crash.signal == 0 ? nil : crash.thread))
        }
    }
}
