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
}
