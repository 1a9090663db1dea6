extension RandomAccessCollection {
    /// The partition point, by binary search: the end of the elements that satisfy `isBehind`, all of which must
    /// precede the others.
    @inlinable
    package func partitionPoint(where isBehind: (Element) throws -> Bool) rethrows -> Index {
        var place = self.startIndex
        var count = self.count
        while count > 0 {
            let half = count / 2
            let middle = self.index(place, offsetBy: half)
            if try isBehind(self[middle]) {
                place = self.index(after: middle)
                count -= half + 1
            } else {
                count = half
            }
        }
        return place
    }
}
