internal import MVCC

// The handling of corrupt records.
extension KeyspaceView {
    /// Returns the error for a corrupt record. It names the key whose value is lost, so that a user can rewrite it.
    func refusal(of revision: Revision) -> MVCCError {
        self.damage.refuse(.record(revision)) {
            guard let key = self.key(changedLastAt: revision) else {
                return "an older value, of revision \(revision.main), is damaged"
            }
            return "the value of \(key.debugDescription) is damaged: overwrite or delete the key"
        }
    }

    /// Finds the key last changed at a revision. It scans the whole index, since the record itself cannot be trusted.
    private func key(changedLastAt revision: Revision) -> String? {
        var found: String?
        try? self.heads.visit(KeyRange(key: [], rangeEnd: [0])) { key, head in
            guard head.modified == revision else { return true }
            found = key.withUnsafeBufferPointer { String(decoding: $0, as: UTF8.self) }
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
}

extension StateFile {
    /// True if any known damage remains; data rewritten or compacted since does not count.
    package func isDamaged() -> Bool {
        let pieces = self.damage.pieces
        guard !pieces.isEmpty, let view = try? self.view() else { return !pieces.isEmpty }
        for piece in pieces where !view.isDamaged(piece) { self.damage.forget(piece) }
        return !self.damage.pieces.isEmpty
    }
}
