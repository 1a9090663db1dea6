/// A range's allocation bitmap, as Kubernetes stores it: one big-endian big integer.
struct NumberBitmap: Hashable {
    private var bytes: [UInt8]
    let count: Int

    /// The integer without leading zero bytes.
    var stored: [UInt8] { Array(self.bytes.drop { $0 == 0 }) }

    init(bytes: [UInt8] = [], count: Int) {
        let size = (count + 7) / 8
        self.count = count
        self.bytes =
            bytes.count >= size ? Array(bytes.suffix(size)) : [UInt8](repeating: 0, count: size - bytes.count) + bytes
    }

    subscript(index: Int) -> Bool {
        get { self.bytes[self.bytes.count - 1 - index / 8] & (1 << UInt8(index % 8)) != 0 }
        set {
            let place = self.bytes.count - 1 - index / 8
            if newValue {
                self.bytes[place] |= 1 << UInt8(index % 8)
            } else {
                self.bytes[place] &= ~(1 << UInt8(index % 8))
            }
        }
    }

    /// All numbers that are taken.
    var taken: Set<Int> {
        var taken: Set<Int> = []
        for (place, byte) in self.bytes.reversed().enumerated() where byte != 0 {
            for bit in 0..<8 where byte & (1 << UInt8(bit)) != 0 { taken.insert(place * 8 + bit) }
        }
        return taken
    }

    /// A number that is free, searched from `start` on and then from the beginning.
    func free(from start: Int) -> Int? {
        for step in 0..<self.count {
            let index = (start + step) % self.count
            if !self[index] { return index }
        }
        return nil
    }
}
