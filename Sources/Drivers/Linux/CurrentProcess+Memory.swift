internal import CLinux
internal import Glibc

extension CurrentProcess {
    /// Bytes of memory that are neither of a file nor in use on the heap: what was freed and is kept for later, stacks
    /// and the program's own data.
    package static var unusedBytes: Int64 {
        // All pages, those in memory, and those of them that are in files.
        let pages = (Files.line("/proc/self/statm") ?? "").split(separator: " ").compactMap { Int64($0) }
        guard pages.count > 2 else { return 0 }
        return (pages[1] - pages[2]) * Int64(getpagesize()) - martlet_heap_used()
    }

    /// Gives freed memory back to the kernel. By itself the allocator gives back only what lies at the end of a heap,
    /// and each thread has one.
    package static func returnFreedMemory() { martlet_trim_heap() }
}
