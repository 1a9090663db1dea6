internal import CLinux
internal import Linux

/// Manages an nftables table in the kernel, which others may also change. Confined to the task that owns it.
package struct KernelTable {
    /// The average number of bulk elements that each `look` may read back. A dump takes the kernel quadratic time.
    private static let elementsPerLook = 10_000

    private let nft: NftClient
    private var channel: Netlink.Channel?
    private var table: NftTable?
    /// A hash of the table's chains, rules and non-bulk elements, read back after they were written.
    private var content: Int?
    /// The sum of the hash values of the bulk elements that were written, and their number.
    private var bulk = (checksum: 0, count: 0)
    /// The last ruleset generation in which the table was verified to be intact.
    private var verified: UInt32?
    private var looksSinceDump = 0
    /// The kernel's rejection of the table's `queue`, which does not keep the rest of the table from being applied.
    private(set) var queueFailure: SyscallError?

    /// Creates a manager that knows nothing of the kernel's table yet.
    package init(_ nft: NftClient) {
        self.nft = nft
    }

    /// False if the next `put` replaces the table, and so needs all bulk elements rather than their changes.
    var isKnown: Bool { self.table != nil }

    /// Applies `table` to the kernel in one transaction. Unless the kernel's table is known, it is replaced entirely,
    /// except for the elements that rules have added to sets.
    package mutating func put(_ table: NftTable) async throws {
        try await self.put(table, elements: NftBatch())
    }

    /// Applies `table` and the changes of its bulk elements, which take effect in one transaction. The chains that they
    /// lead to are added before it and removed after it, so that no packet sees half a change.
    mutating func put(_ table: NftTable, elements: NftBatch) async throws {
        guard table != self.table || !elements.isEmpty else { return }
        await TransactionQueue.shared.enter()
        do {
            if let known = self.table {
                try await self.update(from: known, to: table, elements: elements)
            } else {
                try await self.replace(with: table, elements: elements)
            }
        } catch {
            self.table = nil
            await TransactionQueue.shared.leave()
            throw error
        }
        await TransactionQueue.shared.leave()
    }

    private mutating func update(from known: NftTable, to table: NftTable, elements: NftBatch) async throws {
        let isNewText = table != known
        // Drift is checked first, because the read-back after the update would accept others' changes as ours.
        if isNewText, try !self.isUntouched(), try Self.content(of: known) != self.content { self.content = nil }
        let staged = isNewText && !elements.isEmpty ? table.keepingLeftovers(of: known) : table
        let start = try self.generation()
        if isNewText, let script = staged.updateScript(from: known) { try await self.apply(script) }
        if known.queue == nil { self.insertQueue(of: table) }
        if !elements.isEmpty { try self.apply(elements, to: table, flushing: []) }
        if isNewText, let script = table.updateScript(from: staged) { try await self.apply(script) }
        self.table = table
        if isNewText, self.content != nil { try self.readBack(table, since: start) }
    }

    private mutating func replace(with table: NftTable, elements: NftBatch) async throws {
        let start = try self.generation()
        var isDone = false
        if !table.collections.values.allSatisfy(\.isListed), try Self.exists(table) {
            // It fails if a chain or set of one of our names is of another type.
            isDone = (try? await self.takeOver(table, elements: elements)) != nil
        }
        if !isDone {
            try await self.apply(table.replacementScript())
            self.bulk = (0, 0)
            if !elements.isEmpty { try self.apply(elements, to: table, flushing: []) }
        }
        self.insertQueue(of: table)
        self.table = table
        self.verified = start
        try self.readBack(table, since: start)
    }

    /// Replaces a table in place, so that it serves without a gap and clients keep their session affinity.
    private mutating func takeOver(_ table: NftTable, elements: NftBatch) async throws {
        var found = table
        let chains = try NftRequest.chains.objects(of: table).compactMap { $0.text(NFTA_CHAIN_NAME) }
        for name in chains where table.chains[name] == nil { found.chains[name] = .init() }
        for set in try NftRequest.sets.objects(of: table) {
            // The names of anonymous sets begin with underscores.
            guard let name = set.text(NFTA_SET_NAME), !name.hasPrefix("__"), table.collections[name] == nil else {
                continue
            }
            found.collections[name] = set.value(NFTA_SET_DATA_TYPE) == nil ? .init(setOf: "") : .init(mapOf: "")
        }
        try await self.apply(table.takeoverScript())
        self.bulk = (0, 0)
        try self.apply(elements, to: table, flushing: table.bulkCollections)
        if let script = table.updateScript(from: found) { try await self.apply(script) }
    }

    private mutating func apply(_ script: String) async throws {
        let before = try self.generation()
        try await self.nft.apply(script)
        TransactionQueue.shared.record(from: before, to: try self.generation())
    }

    private mutating func apply(_ elements: NftBatch, to table: NftTable, flushing flushed: [String]) throws {
        try self.submit(elements.messages(for: table, flushing: flushed))
        self.bulk.checksum &+= elements.checksum
        self.bulk.count += elements.additions.count - elements.removals.count
    }

    private mutating func insertQueue(of table: NftTable) {
        guard let queue = table.queue else { return }
        do {
            try self.submit(PacketQueue.insertion(of: queue, into: table))
            self.queueFailure = nil
        } catch {
            self.queueFailure = error
        }
    }

    private mutating func submit(_ messages: [UInt8]) throws(SyscallError) {
        let before = try self.generation()
        try self.openChannel().submit(messages)
        TransactionQueue.shared.record(from: before, to: try self.generation())
    }

    private mutating func readBack(_ table: NftTable, since start: UInt32) throws {
        let content = try Self.content(of: table)
        // If another process's transaction came in between, the read-back may include its changes.
        self.content = TransactionQueue.shared.areOwn(from: start, to: try self.generation()) ? content : nil
    }

    /// True if the kernel has a table of that name and family.
    static func exists(_ table: NftTable) throws(SyscallError) -> Bool {
        try !NftRequest.tables.objects(of: table).isEmpty
    }

    /// The result of checking the kernel's table.
    package enum Finding: Hashable, Sendable {
        /// The table is unchanged since it was applied.
        case whole
        /// Somebody has changed it.
        case changed
        /// The state is unknown: no table was applied, or others changed the ruleset at the same moment.
        case unknown
    }

    /// Compares the kernel's table with the one last applied. Unless it is intact, the next `put` replaces it. While no
    /// other process changes any table, this takes a single request to the kernel.
    package mutating func look() throws -> Finding {
        let finding = try self.compare()
        if finding != .whole { self.table = nil }
        return finding
    }

    private mutating func compare() throws -> Finding {
        guard let table = self.table, let content = self.content else { return .unknown }
        self.looksSinceDump += 1
        guard try !self.isUntouched() else { return .whole }
        let generation = try self.generation()
        guard try Self.content(of: table) == content else { return .changed }
        guard self.bulk.count / Self.elementsPerLook < self.looksSinceDump else { return .whole }
        self.looksSinceDump = 0
        var checksum = 0
        for name in table.bulkCollections {
            try NftRequest.scanElements(of: name, in: table) { checksum &+= NftElement($0, of: name).hashValue }
        }
        guard checksum == self.bulk.checksum else { return .changed }
        self.verified = generation
        return .whole
    }

    /// True if all transactions since the table was last verified were this process's.
    private mutating func isUntouched() throws(SyscallError) -> Bool {
        let generation = try self.generation()
        guard let verified = self.verified, TransactionQueue.shared.areOwn(from: verified, to: generation) else {
            return false
        }
        self.verified = generation
        return true
    }

    private mutating func generation() throws(SyscallError) -> UInt32 {
        try NftRequest.generation(on: self.openChannel())
    }

    private mutating func openChannel() throws(SyscallError) -> Netlink.Channel {
        if let channel = self.channel { return channel }
        let channel = try Netlink.Channel(.netfilter)
        self.channel = channel
        return channel
    }

    /// Returns a hash of the table with its chains, its rules and the elements that `nft` wrote.
    private static func content(of table: NftTable) throws(SyscallError) -> Int {
        var sum = 0
        func add(_ bytes: ArraySlice<UInt8>) {
            var hasher = Hasher()
            bytes.withUnsafeBytes { hasher.combine(bytes: $0) }
            // The hashes are summed, because the kernel lists a set's elements in any order.
            sum &+= hasher.finalize()
        }
        for object in try NftRequest.tables.objects(of: table) + NftRequest.rules.objects(of: table) {
            add(object.bytes)
        }
        for chain in try NftRequest.chains.objects(of: table) {
            // NFTA_CHAIN_USE is skipped, because it counts the elements that lead to the chain.
            for attribute in chain where attribute.type != NFTA_CHAIN_USE.netlinkValue { add(attribute.value) }
        }
        for (name, collection) in table.collections where collection.isListed {
            try NftRequest.scanElements(of: name, in: table, visit: add)
        }
        return sum
    }
}
