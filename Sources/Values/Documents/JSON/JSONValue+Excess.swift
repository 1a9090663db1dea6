internal import Core

extension JSONValue {
    /// The most bytes that the paths of all values of a document may have together. Validation, pruning and field
    /// ownership spell out each value's path, so that one long key above many values would cost their product.
    private static let pathBytesMax = 256 << 20

    /// The most objects that the lists of a document may have together. Each is defaulted and validated, and may yield
    /// several errors, although `{}` takes two bytes.
    package static let listedObjectsMax = 100_000

    /// The reason why a client's document would cost far more to process than its size suggests; nil if there is none.
    package var excess: String? {
        var budget = (pathBytes: Self.pathBytesMax, listedObjects: Self.listedObjectsMax)
        if self.isModest(pathBytes: 0, budget: &budget) { return nil }
        if budget.pathBytes < 0 { return "its keys are too long for the number of values below them" }
        if budget.listedObjects < 0 { return "its lists have more than \(Self.listedObjectsMax) objects" }
        return "it has more than \(String.marksInRowMax) combining marks in a row"
    }

    private func isModest(pathBytes: Int, budget: inout (pathBytes: Int, listedObjects: Int)) -> Bool {
        budget.pathBytes -= pathBytes
        guard budget.pathBytes >= 0 else { return false }
        switch self {
        case .string(let text): return !text.hasTooManyMarks
        case .array(let elements):
            // A null in a list of objects is decoded as an empty object.
            budget.listedObjects -= elements.count { $0.object != nil || $0 == .null }
            return budget.listedObjects >= 0
                && elements.allSatisfy { $0.isModest(pathBytes: pathBytes, budget: &budget) }
        case .object(let object):
            return object.members.allSatisfy { member in
                !member.key.hasTooManyMarks
                    && member.value.isModest(pathBytes: pathBytes + member.key.utf8.count, budget: &budget)
            }
        case .null, .bool, .integer, .double: return true
        }
    }
}
