internal import CLinux
internal import Glibc

extension CurrentProcess {
    /// The resident bytes that are neither file-backed nor in use on the heap: freed memory that the allocator keeps,
    /// stacks and static data.
    package static var unusedBytes: Int64 {
        // The fields are the total, resident and file-backed pages.
        let pages = (Files.line("/proc/self/statm") ?? "").split(separator: " ").compactMap { Int64($0) }
        guard pages.count > 2 else { return 0 }
        return (pages[1] - pages[2]) * Int64(getpagesize()) - martlet_heap_used()
    }

    /// Returns freed memory to the kernel. On its own, the allocator returns only the end of a heap, and each thread
    /// has its own heap.
    package static func returnFreedMemory() { martlet_trim_heap() }

    /// Limits the freed memory that the allocator keeps. Call it before the process has a second thread.
    ///
    /// By default glibc has eight arenas for each core. After a large block was freed, each of them keeps up to 64 MiB
    /// at its end, which `returnFreedMemory` cannot reach.
    package static func limitFreedMemory() {
        martlet_limit_heap(Int32(clamping: sysconf(Int32(_SC_NPROCESSORS_ONLN))), 2 << 20)
    }
}
