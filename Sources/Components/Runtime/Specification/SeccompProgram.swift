/// A seccomp filter in classic BPF (seccomp(2), "Filters"). Pure.
///
/// libseccomp compares a call's number with every allowed one, and the kernel takes milliseconds to load the resulting
/// thousand instructions into each container and exec. Most of those numbers are neighbours.
struct SeccompProgram {
    /// `struct sock_filter`, with the positions at which it goes on in place of their distances.
    private struct Instruction {
        var code: UInt16
        var operand: UInt32
        var ifTrue: Int
        var ifFalse: Int
    }

    /// `BPF_JMP` with `BPF_JA`, and with `BPF_JEQ`, `BPF_JGT` and `BPF_JGE` of a constant.
    private enum Jump {
        static let always: UInt16 = 0x05
        static let ifEqual: UInt16 = 0x15
        static let ifGreater: UInt16 = 0x25
        static let ifAtLeast: UInt16 = 0x35
    }

    /// An instruction that was dropped is nil, and passes on to the next.
    private var instructions: [Instruction?] = []

    /// Decodes a little-endian program; nil if it is empty, is cut off, or jumps beyond its end.
    init?(_ bytes: [UInt8]) {
        guard !bytes.isEmpty, bytes.count % 8 == 0 else { return nil }
        for next in 1...(bytes.count / 8) {
            let word = bytes[(next * 8 - 8)..<(next * 8)].reversed().reduce(UInt64(0)) { $0 << 8 | UInt64($1) }
            let code = UInt16(word & 0xffff)
            let operand = UInt32(word >> 32)
            let ifTrue = next + (code == Jump.always ? Int(operand) : Int(word >> 16 & 0xff))
            let ifFalse = next + Int(word >> 24 & 0xff)
            guard max(ifTrue, ifFalse) <= bytes.count / 8 else { return nil }
            self.instructions.append(Instruction(code: code, operand: operand, ifTrue: ifTrue, ifFalse: ifFalse))
        }
    }

    /// Turns each chain of tests for equality that have one target into tests for ranges. Every verdict stays the same.
    mutating func mergeRanges() {
        // A chain ends where something jumps into it.
        var entries: Set<Int> = []
        for case (let position, let instruction?) in self.instructions.enumerated() {
            entries.insert(instruction.ifTrue)
            if instruction.ifFalse != position + 1 { entries.insert(instruction.ifFalse) }
        }
        var start = 0
        while start < self.instructions.count {
            var end = start
            var numbers = Set<UInt32>()
            let target = self.instructions[start]?.ifTrue ?? 0
            while end < target, let test = self.instructions[end], test.code == Jump.ifEqual, test.ifTrue == target,
                test.ifFalse == end + 1, end == start || !entries.contains(end)
            {
                numbers.insert(test.operand)
                self.instructions[end] = nil
                end += 1
            }
            self.place(testsFor: numbers, at: start, target: target)
            start = max(end, start + 1)
        }
    }

    /// Writes at most as many instructions as there are numbers, so no jump gets longer than it was.
    private mutating func place(testsFor numbers: Set<UInt32>, at start: Int, target: Int) {
        var position = start
        var rest = numbers.sorted()[...]
        func add(_ code: UInt16, _ operand: UInt32, ifTrue: Int, ifFalse: Int) {
            self.instructions[position] = Instruction(code: code, operand: operand, ifTrue: ifTrue, ifFalse: ifFalse)
            position += 1
        }
        while let low = rest.popFirst() {
            var high = low
            while let next = rest.first, next - 1 == high { high = rest.removeFirst() }
            if low == high {
                add(Jump.ifEqual, low, ifTrue: target, ifFalse: position + 1)
            } else {
                add(Jump.ifAtLeast, low, ifTrue: position + 1, ifFalse: position + 2)
                add(Jump.ifGreater, high, ifTrue: position + 1, ifFalse: target)
            }
        }
    }

    /// The program as the kernel takes it.
    var bytes: [UInt8] {
        var places = [0]
        for instruction in self.instructions { places.append(places[places.count - 1] + (instruction == nil ? 0 : 1)) }
        var bytes: [UInt8] = []
        for case (let position, let instruction?) in self.instructions.enumerated() {
            let ifTrue = UInt64(places[instruction.ifTrue] - places[position + 1])
            let ifFalse = UInt64(places[instruction.ifFalse] - places[position + 1])
            let usual: UInt64 = UInt64(instruction.operand) << 32 | ifFalse << 24 | ifTrue << 16
            let word = (instruction.code == Jump.always ? ifTrue << 32 : usual) | UInt64(instruction.code)
            withUnsafeBytes(of: word.littleEndian) { bytes += $0 }
        }
        return bytes
    }
}
