internal import MVCC
internal import Raft
internal import Storage

extension StoreError {
    /// A failure of the layers below, after which the member must stop.
    init(storage error: any Error) {
        switch error {
        case let error as StoreError:
            self = error
        case let error as StorageError:
            let code: Code =
                switch error.code {
                case .corrupt: .corrupt
                // Even a full disk is an I/O error: `.noSpace` means a refused write, and this outcome is unknown.
                case .inputOutput, .locked, .full: .inputOutput
                }
            self.init(code, error.message, cause: error)
        case let error as RaftError:
            self.init(.corrupt, error.message, cause: error)
        case let error as MVCCError:
            self.init(error)
        case let error as WireError:
            self.init(.corrupt, "a member record is corrupt", cause: error)
        default:
            self.init(.inputOutput, "the store failed", cause: error)
        }
    }

    /// Ends a member whose open file has lost its name, and so would take writes that no start can find again. It is
    /// not reported as damage, because only the next start can tell what is left, and what would save it.
    static func deleted(file: String) -> StoreError {
        StoreError(.inputOutput, "\(file) was deleted while the store was running")
    }

    /// True if the disk was full. Nothing was written, and a retry is safe.
    var isFullDisk: Bool { (self.cause as? StorageError)?.code == .full }

    /// Converts an MVCC error, with etcd's error texts.
    init(_ error: MVCCError, compactRevision: Int64 = 0) {
        switch error.code {
        case .compacted: self.init(.compacted, EtcdText.compacted, compactRevision: compactRevision)
        case .futureRevision: self.init(.futureRevision, EtcdText.futureRevision)
        case .keyNotFound: self.init(.keyNotFound, EtcdText.keyNotFound)
        case .leaseNotFound: self.init(.leaseNotFound, EtcdText.leaseNotFound)
        case .leaseExists: self.init(.leaseExists, EtcdText.leaseExists)
        case .noSpace: self.init(.noSpace, EtcdText.noSpace)
        case .corruptCluster: self.init(.corrupt, EtcdText.corrupt)
        case .corrupt: self.init(.corrupt, error.message, cause: error.cause)
        case .damaged: self.init(.damaged, error.message)
        case .storage: self.init(storage: error.cause ?? StorageError(.inputOutput, error.message))
        }
    }
}
