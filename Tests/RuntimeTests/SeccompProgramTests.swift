import Testing

@testable import Runtime

/// The shortening of compiled seccomp filters.
struct SeccompProgramTests {
    private func instruction(_ code: UInt8, _ operand: Int, ifTrue: Int = 0, ifFalse: Int = 0) -> [UInt8] {
        [code, 0, UInt8(ifTrue), UInt8(ifFalse), UInt8(operand), 0, 0, 0]
    }

    /// Runs a program of jumps and returns, whose operands are single bytes.
    private func verdict(of program: [UInt8], on number: UInt8) -> UInt8 {
        var offset = 0
        while program[offset] != 0x06 {
            let code = program[offset]
            let operand = program[offset + 4]
            let holds = code == 0x15 ? number == operand : code == 0x25 ? number > operand : number >= operand
            offset += 8 + 8 * Int(code == 0x05 ? operand : program[offset + (holds ? 2 : 3)])
        }
        return program[offset + 4]
    }

    @Test func everyVerdictStaysWhereverAChainIsEntered() throws {
        let numbers = [3, 1, 2, 0, 7, 9, 10, 10, 11, 12, 20, 21, 22, 8, 23]
        for entry in 0...numbers.count {
            var bytes = self.instruction(0x35, 10, ifFalse: 1) + self.instruction(0x05, entry)
            for (index, number) in numbers.enumerated() {
                bytes += self.instruction(0x15, number, ifTrue: numbers.count - index + (number == 22 ? 1 : 0))
            }
            bytes += (0..<3).flatMap { self.instruction(0x06, $0) }
            var program = try #require(SeccompProgram(bytes))
            #expect(program.bytes == bytes)
            program.mergeRanges()
            let short = program.bytes
            #expect(short.count < bytes.count)
            for number: UInt8 in 0..<30 {
                #expect(self.verdict(of: short, on: number) == self.verdict(of: bytes, on: number))
            }
        }
    }

    @Test func aDamagedProgramIsNotUsed() {
        for bytes in [[], [6, 0, 0], self.instruction(0x05, 9)] { #expect(SeccompProgram(bytes) == nil) }
    }
}
