internal import Glibc

/// The machine's memory, to which the default sizes of caches and reserves are fitted.
package enum MachineMemory {
    /// The memory from which on every default has its full size.
    private static let ampleBytes = 2 << 30

    /// The physical memory that the kernel manages.
    package static var bytes: Int { sysconf(Int32(_SC_PHYS_PAGES)) * sysconf(Int32(_SC_PAGESIZE)) }

    /// Returns a default size of up to 1 GiB, which shrinks in proportion on a machine with less than 2 GiB.
    /// - Returns: bytes, rounded up to whole MiB.
    package static func fit(_ fullBytes: Int, to memoryBytes: Int = Self.bytes) -> Int {
        let share = fullBytes * min(memoryBytes, Self.ampleBytes) / Self.ampleBytes
        return ((share + (1 << 20) - 1) >> 20) << 20
    }
}
