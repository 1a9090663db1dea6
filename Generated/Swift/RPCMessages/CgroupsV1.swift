// Made by protoc-gen-martlet from containerd/cgroups_v1.proto. Do not edit.

/// The types of `io.containerd.cgroups.v1`.
package enum CgroupsV1 {}

extension CgroupsV1 {
    /// io.containerd.cgroups.v1.CPUStat
    package struct CPUStat: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 27) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var usage: CgroupsV1.CPUUsage {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hasUsage: Bool { self.underlying.has(1) }
    }

    /// io.containerd.cgroups.v1.CPUUsage
    package struct CPUUsage: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 28) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var total: UInt64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var kernel: UInt64 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var user: UInt64 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// io.containerd.cgroups.v1.MemoryEntry
    package struct MemoryEntry: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 29) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var limit: UInt64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var usage: UInt64 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var max: UInt64 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var failcnt: UInt64 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// io.containerd.cgroups.v1.MemoryStat
    package struct MemoryStat: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 30) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var hierarchicalMemoryLimit: UInt64 {
            get { self.underlying[16] }
            set { self.underlying[16] = newValue }
        }
        package var totalRss: UInt64 {
            get { self.underlying[19] }
            set { self.underlying[19] = newValue }
        }
        package var totalPgFault: UInt64 {
            get { self.underlying[26] }
            set { self.underlying[26] = newValue }
        }
        package var totalPgMajFault: UInt64 {
            get { self.underlying[27] }
            set { self.underlying[27] = newValue }
        }
        package var totalInactiveFile: UInt64 {
            get { self.underlying[30] }
            set { self.underlying[30] = newValue }
        }
        package var usage: CgroupsV1.MemoryEntry {
            get { self.underlying[33] }
            set { self.underlying[33] = newValue }
        }
        package var hasUsage: Bool { self.underlying.has(33) }
    }

    /// io.containerd.cgroups.v1.Metrics
    package struct Metrics: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 31) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var pids: CgroupsV1.PidsStat {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var cpu: CgroupsV1.CPUStat {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var memory: CgroupsV1.MemoryStat {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
        package var hasPids: Bool { self.underlying.has(2) }
        package var hasCpu: Bool { self.underlying.has(3) }
        package var hasMemory: Bool { self.underlying.has(4) }
    }

    /// io.containerd.cgroups.v1.PidsStat
    package struct PidsStat: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 32) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var current: UInt64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var limit: UInt64 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

}
