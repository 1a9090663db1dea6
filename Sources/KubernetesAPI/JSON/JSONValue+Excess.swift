internal import Core

extension JSONValue {
    /// The most bytes that the paths of all values of a document may have together. Validation, pruning and field
    /// ownership spell out each value's path, so that one long key above many values would cost their product.
    private static let pathBytesMax = 256 << 20

    /// The reason why a client's document would cost far more to process than its size suggests; nil if there is none.
    package var excess: String? {
        var budget = Self.pathBytesMax
        guard self.isModest(pathBytes: 0, budget: &budget) else {
            return budget < 0
                ? "its keys are too long for the number of values below them"
                : "it has more than \(String.marksInRowMax) combining marks in a row"
        }
        return nil
    }

    private func isModest(pathBytes: Int, budget: inout Int) -> Bool {
        budget -= pathBytes
        guard budget >= 0 else { return false }
        switch self {
        case .string(let text): return !text.hasTooManyMarks
        case .array(let elements): return elements.allSatisfy { $0.isModest(pathBytes: pathBytes, budget: &budget) }
        case .object(let object):
            return object.members.allSatisfy { member in
                !member.key.hasTooManyMarks
                    && member.value.isModest(pathBytes: pathBytes + member.key.utf8.count, budget: &budget)
            }
        case .null, .bool, .integer, .double: return true
        }
    }
}
