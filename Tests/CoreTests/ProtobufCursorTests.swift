import Core
import Testing

struct ProtobufCursorTests {
    @Test func fieldsOfEveryWireTypeAreFound() {
        let bytes: [UInt8] = [0x08, 0xAC, 0x02, 0x12, 2, 7, 7, 0x1D, 1, 2, 3, 4, 0x81, 0x01, 1, 2, 3, 4, 5, 6, 7, 8]
        var cursor = ProtobufCursor(bytes.indices)
        var fields: [ProtobufCursor.Field] = []
        while let field = cursor.next(in: bytes.span) { fields.append(field) }
        #expect(fields.map(\.number) == [1, 2, 3, 16])
        #expect(fields.map(\.wireType) == [0, 2, 5, 1])
        #expect(fields.map(\.content) == [1..<3, 5..<7, 8..<12, 14..<22])
        #expect(fields.map(\.value) == [300, 0, 0, 0])
        #expect(cursor.isAtEnd)
    }

    @Test(
        arguments: [
            [0x80], [0x08], [0x08, 0x80], [0x0A], [0x0A, 2, 1], [0x0D, 1, 2, 3], [0x09, 1, 2, 3, 4], [0x0B], [0x0F],
            [0x0A, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0xFF, 0x01],
        ] as [[UInt8]]
    )
    func itStaysAtAMalformedField(rest: [UInt8]) {
        // The bytes after the message's end must not complete the field.
        let bytes = [0x08, 1] + rest + [UInt8](repeating: 0, count: 8)
        var cursor = ProtobufCursor(0..<2 + rest.count)
        var count = 0
        while cursor.next(in: bytes.span) != nil { count += 1 }
        #expect(count == 1)
        #expect(cursor.position == 2)
        #expect(!cursor.isAtEnd)
    }
}
