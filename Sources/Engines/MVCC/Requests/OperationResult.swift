/// The result of a transaction, or of one of its operations.
package indirect enum OperationResult: Hashable, Sendable {
    case range(RangeResult)
    case put(previous: KeyValue?, revision: Int64)
    case delete(count: Int64, previous: [KeyValue], revision: Int64)
    case transaction(succeeded: Bool, results: [OperationResult], revision: Int64)

    /// The store's revision after the operation.
    package var revision: Int64 {
        switch self {
        case .range(let result): result.revision
        case .put(_, let revision), .delete(_, _, let revision), .transaction(_, _, let revision): revision
        }
    }
}
