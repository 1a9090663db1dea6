internal import MVCC

// The handling of corrupt records.
extension KeyspaceView {
    /// Returns the error for a corrupt record. It names the key whose value is lost, so that a user can rewrite it.
    func damageError(of revision: Revision) -> MVCCError {
        self.damage.refuse(.record(revision)) {
            guard let key = self.key(changedLastAt: revision) else {
                return .init(message: "an older value, of revision \(revision.main), is damaged")
            }
            let name = String(decoding: key, as: UTF8.self).debugDescription
            return .init(message: "the value of \(name) is damaged: overwrite or delete the key", key: key)
        }
    }

    /// Finds the key whose value is of a revision. It scans the whole index, since the record itself cannot be trusted.
    private func key(changedLastAt revision: Revision) -> [UInt8]? {
        var found: [UInt8]?
        try? self.heads.visit(KeyRange(key: [], rangeEnd: [0])) { key, head in
            guard head.modified == revision, !head.isTombstone else { return true }
            found = key.withUnsafeBufferPointer { Array($0) }
            return false
        }
        return found
    }

    /// True if a piece that was found damaged still is.
    fileprivate func isDamaged(_ piece: DamageReport.Piece) -> Bool {
        do throws(MVCCError) {
            switch piece {
            case .record(let revision): _ = try self.withRecord(at: revision) { _ in }
            case .head(let key): _ = try self.head(of: key)
            }
            return false
        } catch {
            return true
        }
    }

    /// True if a key has been written or deleted since a piece of it was found damaged.
    fileprivate func hasReplaced(_ piece: DamageReport.Piece, of key: [UInt8]) -> Bool {
        guard case .record(let revision) = piece else { return false }
        return (try? self.head(of: key))?.modified != revision
    }
}

extension StateFile {
    /// The keys whose present value was found damaged and still is, sorted. Older versions do not count, since
    /// compaction removes them and snapshots do without them.
    package func damagedKeys() -> [[UInt8]] {
        let findings = self.damage.findings
        guard !findings.isEmpty else { return [] }
        let view = try? self.view()
        var keys: Set<[UInt8]> = []
        for (piece, finding) in findings {
            if view?.isDamaged(piece) == false {
                self.damage.forget(piece)
            } else if let key = finding.key, view?.hasReplaced(piece, of: key) != true {
                keys.insert(key)
            }
        }
        return keys.sorted { $0.lexicographicallyPrecedes($1) }
    }
}
