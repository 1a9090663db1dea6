extension Applier {
    mutating func put(_ operation: PutOperation) throws(MVCCError) -> OperationResult {
        precondition(
            operation.lease == 0 || self.leases.contains(operation.lease),
            "put with the unchecked lease \(operation.lease) at revision \(self.revision)"
        )
        let head = try self.space.head(of: operation.key)
        let live = head.flatMap { $0.isTombstone ? nil : $0 }
        var previous: KeyValue?
        if let live, operation.ignoresValue {
            // The old value becomes part of the new state, so here its damage must stop the command.
            previous = try self.space.load(live.modified)
        } else if let live, self.keepsChanges || operation.wantsPrevious {
            previous = try self.tellable(live, isAskedFor: operation.wantsPrevious)
        }
        let revision = self.nextRevision
        let value = KeyValue(
            key: operation.key,
            createRevision: live?.createRevision ?? revision.main,
            modRevision: revision.main,
            version: (live?.version ?? 0) + 1,
            value: operation.ignoresValue ? previous?.value ?? [] : operation.value,
            lease: operation.ignoresLease ? live?.lease ?? 0 : operation.lease
        )
        // The chain also leads through a tombstone, so that a read of the past finds the key before its deletion.
        let record = RevisionRecord(previous: head?.modified, isTombstone: false, keyValue: value)
        try self.space.append(record, at: revision)
        let newHead = KeyHead(
            modified: revision,
            createRevision: value.createRevision,
            version: value.version,
            lease: value.lease
        )
        try self.space.setHead(newHead, of: operation.key, replacing: head)
        self.leases.move(operation.key, from: live?.lease ?? 0, to: value.lease)
        self.note(value, isDeletion: false, previous: previous)
        return .put(previous: operation.wantsPrevious ? previous : nil, revision: self.revision)
    }

    mutating func delete(_ operation: DeleteOperation) throws(MVCCError) -> OperationResult {
        // The keys are collected first, since deleting them changes the index that is being visited.
        var found: [(key: [UInt8], head: KeyHead)] = []
        try self.space.visitHeads(in: operation.range) { key, head throws(MVCCError) in
            if !head.isTombstone { found.append((key.withUnsafeBufferPointer { Array($0) }, head)) }
            return true
        }
        var previous: [KeyValue] = []
        for (key, head) in found {
            let isTold = self.keepsChanges || operation.wantsPrevious
            // A key whose previous value is damaged is still counted, but is missing from `previous`.
            let before = isTold ? try self.tellable(head, isAskedFor: false) : nil
            let revision = self.nextRevision
            let tombstone = KeyValue(key: key, modRevision: revision.main)
            let record = RevisionRecord(previous: head.modified, isTombstone: true, keyValue: tombstone)
            try self.space.append(record, at: revision)
            let newHead = KeyHead(modified: revision, createRevision: 0, version: 0, lease: 0)
            try self.space.setHead(newHead, of: key, replacing: head)
            self.leases.move(key, from: head.lease, to: 0)
            self.note(tombstone, isDeletion: true, previous: before)
            if operation.wantsPrevious, let before { previous.append(before) }
        }
        return .delete(count: Int64(found.count), previous: previous, revision: self.revision)
    }

    /// The previous key-value that a change replaces, for responses and watchers; nil if it is damaged.
    private mutating func tellable(_ head: KeyHead, isAskedFor: Bool) throws(MVCCError) -> KeyValue? {
        do throws(MVCCError) {
            return try self.space.load(head.modified)
        } catch {
            guard error.code == .damaged else { throw error }
            if isAskedFor { self.untold = error }
            self.hidesChanges = true
            return nil
        }
    }

    /// Counts a change, and records it if there are watchers.
    private mutating func note(_ value: KeyValue, isDeletion: Bool, previous: KeyValue?) {
        self.currentCount += 1
        if isDeletion { self.deleteCount += 1 } else { self.putCount += 1 }
        guard self.keepsChanges else { return }
        self.current.append(ChangeEvent(isDeletion: isDeletion, current: value, previous: previous))
    }
}
