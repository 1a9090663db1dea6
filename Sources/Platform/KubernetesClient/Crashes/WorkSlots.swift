internal import Glibc
internal import Synchronization

/// The objects that the threads of a process are working on, in memory that it shares with its supervisor. They can be
/// read there however the process has ended, even by the OOM killer. Marking takes no lock and no system call.
///
///     slot: | thread: 8 bytes, 0 if free | length: 8 bytes | the suspect's fields, each ended by NUL |
package struct WorkSlots: Sendable {
    /// The size of the memory that the slots need.
    package static let sizeBytes = Self.count * Self.slotBytes
    private static let count = 128
    private static let slotBytes = 1024
    private static let headerBytes = 16

    // SAFETY: A thread takes a slot by an atomic exchange, and only that thread writes to it. The supervisor reads the
    // slots when the process has ended.
    private nonisolated(unsafe) let memory: UnsafeMutableRawPointer

    /// - Parameter memory: `sizeBytes` of zeros, aligned to a word, that outlive all use of the slots.
    package init(memory: UnsafeMutableRawPointer) {
        self.memory = memory
    }

    /// Runs `body` with the suspect in a slot; without one if all are taken.
    func marking<Result>(_ suspect: CrashSuspect, _ body: () throws -> Result) rethrows -> Result {
        guard let slot = self.takeSlot() else { return try body() }
        var end = Self.headerBytes
        func append(_ field: String) {
            var field = field
            field.withUTF8 { bytes in
                let count = min(bytes.count, Self.slotBytes - 1 - end)
                guard count >= 0 else { return }
                if let start = bytes.baseAddress { (slot + end).copyMemory(from: start, byteCount: count) }
                slot.storeBytes(of: 0, toByteOffset: end + count, as: UInt8.self)
                end += count + 1
            }
        }
        for field in suspect.fields { append(field) }
        Self.length(slot).pointee.store(UInt(end - Self.headerBytes), ordering: .releasing)
        defer {
            Self.length(slot).pointee.store(0, ordering: .releasing)
            Self.thread(slot).pointee.store(0, ordering: .releasing)
        }
        return try body()
    }

    /// The suspects in the slots of one thread (pthread_self(3)), or of all threads if it is nil.
    package func suspects(ofThread thread: UInt?) -> [CrashSuspect] {
        var suspects: [CrashSuspect] = []
        for slot in (0..<Self.count).lazy.map(self.slot) {
            let owner = Self.thread(slot).pointee.load(ordering: .acquiring)
            let length = Self.length(slot).pointee.load(ordering: .acquiring)
            guard owner != 0, owner == thread ?? owner, length <= Self.slotBytes - Self.headerBytes else { continue }
            let bytes = UnsafeRawBufferPointer(start: slot + Self.headerBytes, count: Int(length))
            let fields = bytes.split(separator: 0, omittingEmptySubsequences: false).dropLast()
            let suspect = CrashSuspect(fields: fields.map { String(decoding: $0, as: UTF8.self) })
            if let suspect, !suspects.contains(suspect) { suspects.append(suspect) }
        }
        return suspects
    }

    private func takeSlot() -> UnsafeMutableRawPointer? {
        let thread = UInt(pthread_self())
        for slot in (0..<Self.count).lazy.map(self.slot) {
            let result = Self.thread(slot).pointee.compareExchange(expected: 0, desired: thread, ordering: .acquiring)
            if result.exchanged { return slot }
        }
        return nil
    }

    private func slot(_ index: Int) -> UnsafeMutableRawPointer { self.memory + index * Self.slotBytes }

    private static func thread(_ slot: UnsafeMutableRawPointer) -> UnsafeMutablePointer<Atomic<UInt>> {
        slot.assumingMemoryBound(to: Atomic<UInt>.self)
    }

    private static func length(_ slot: UnsafeMutableRawPointer) -> UnsafeMutablePointer<Atomic<UInt>> {
        Self.thread(slot) + 1
    }
}
