/// Writes an object's JSON directly from its protobuf bytes, with the same output as `MessageJSONEncoder`. An object
/// that is stored as protobuf and requested as JSON is therefore never decoded into a `Message`.
///
/// Fields have a different order in JSON than in protobuf. So the encoder first scans a message to record where each
/// field is, and then writes the fields in JSON order.
package struct ProtobufJSONEncoder: ~Copyable {
    /// The error for bytes that this encoder cannot handle. Decoding them as a message gives the reason.
    struct Unreadable: Error {}

    /// The byte range of a field's content, and the next occurrence of the same field (-1: none).
    struct Span {
        var start: Int
        var end: Int
        var next = -1

        init(_ range: Range<Int>) {
            self.start = range.lowerBound
            self.end = range.upperBound
        }

        var cursor: ProtobufCursor { ProtobufCursor(self.start..<self.end) }
    }

    /// One entry of a map.
    struct Entry {
        var key: Span
        var value: Span
    }

    let layout: JSONLayout
    private var bytes = ScratchList<UInt8>(capacity: 1024)
    var output = ScratchList<UInt8>(capacity: 1024)
    /// The field spans of the messages being encoded, innermost last.
    var spans = ScratchList<Span>(capacity: 32)
    /// The first and the last occurrence of each field of the messages being encoded.
    private var firsts = ScratchList<Int>(capacity: 128)
    private var lasts = ScratchList<Int>(capacity: 128)
    var entries: [Entry] = []
    /// A reusable buffer for functions that append text to an array.
    private var spare: [UInt8] = []

    var input: UnsafeBufferPointer<UInt8> { self.bytes.elements }

    /// An encoder for any number of messages of one type, which keeps its memory from one to the next.
    package init(_ schema: MessageSchema) {
        self.layout = JSONLayout.of(schema)
    }

    /// Calls `body` with the JSON text of a message. The text is valid only during the call.
    /// - Parameter suffix: further encoded fields, treated as if they followed `bytes`.
    /// - Returns: nil if this encoder cannot handle the bytes. The caller should then decode them as a message.
    package mutating func withText<Result>(
        of bytes: Swift.Span<UInt8>,
        appending suffix: [UInt8],
        withTypeMeta: Bool,
        _ body: (UnsafeRawBufferPointer) -> Result
    ) -> Result? {
        self.bytes.truncate(to: 0)
        self.output.truncate(to: 0)
        self.spans.truncate(to: 0)
        bytes.withUnsafeBufferPointer { self.bytes.append(contentsOf: $0) }
        self.bytes.append(contentsOf: suffix)
        self.spans.append(Span(0..<self.bytes.count))
        do {
            try self.object(0, 0, depth: 1, withTypeMeta: withTypeMeta)
        } catch {
            return nil
        }
        return body(UnsafeRawBufferPointer(self.output.elements))
    }

    /// Returns the JSON text of a message. For a kind, `kind` and `apiVersion` come first if `withTypeMeta` is true.
    /// - Returns: nil if this encoder cannot handle the bytes. The caller should then decode them as a message.
    package static func encode(
        _ schema: MessageSchema,
        _ bytes: ArraySlice<UInt8>,
        appending suffix: [UInt8] = [],
        withTypeMeta: Bool = true
    )
        -> [UInt8]?
    {
        var encoder = Self(schema)
        return encoder.withText(of: bytes.span, appending: suffix, withTypeMeta: withTypeMeta) { Array($0) }
    }

    mutating func write(_ append: (inout [UInt8]) -> Void) {
        self.spare.removeAll(keepingCapacity: true)
        append(&self.spare)
        self.output.append(contentsOf: self.spare)
    }

    private mutating func digits(_ number: some BinaryInteger) {
        if number < 0 { self.raw("-") }
        self.output.append(digitsOf: UInt64(number.magnitude))
    }

    @inline(__always)
    mutating func raw(_ text: StaticString) {
        self.output.append(contentsOf: UnsafeBufferPointer(start: text.utf8Start, count: text.utf8CodeUnitCount))
    }

    // MARK: messages

    /// - Parameters:
    ///   - place: the index of the message's shape.
    ///   - chain: the first of the spans whose bytes, one after the other, are the message; -1 for an empty one.
    private mutating func object(
        _ place: Int,
        _ chain: Int,
        depth: Int,
        withTypeMeta: Bool = false
    ) throws(Unreadable) {
        guard self.layout.shapes[place].form == nil else { return try self.form(place, chain) }
        self.raw("{")
        var isFirst = true
        if withTypeMeta {
            let schema = self.layout.schemas[place]
            if schema.isKind {
                self.raw(#""kind":"#)
                self.output.append(contentsOf: JSONValue.string(schema.shortName).encoded)
                self.raw(#","apiVersion":"#)
                self.output.append(contentsOf: JSONValue.string(schema.apiVersion).encoded)
                isFirst = false
            }
        }
        try self.fields(place, chain: chain, isFirst: &isFirst, depth: depth)
        self.raw("}")
    }

    private mutating func fields(
        _ place: Int,
        chain: Int,
        isFirst: inout Bool,
        depth: Int
    ) throws(Unreadable) {
        guard depth <= MessageLimits.depthMax else { throw Unreadable() }
        let shape = self.layout.shapes[place]
        let base = self.firsts.count
        let mark = self.spans.count
        self.firsts.append(-1, count: shape.fields.count)
        self.lasts.append(-1, count: shape.fields.count)
        var link = chain
        while link >= 0 {
            let span = self.spans[link]
            try self.note(span, shape: shape, base: base)
            link = span.next
        }
        for index in shape.fields {
            let found = self.firsts[base + index - shape.fields.lowerBound]
            // Most fields of most messages are not set.
            if found < 0, self.layout.fields[index].isLeftOut, !self.layout.fields[index].isInline { continue }
            try self.field(self.layout.fields[index], found: found, isFirst: &isFirst, depth: depth)
        }
        self.firsts.truncate(to: base)
        self.lasts.truncate(to: base)
        self.spans.truncate(to: mark)
    }

    /// Records the span of each field of a message.
    private mutating func note(_ bytes: Span, shape: JSONLayout.Shape, base: Int) throws(Unreadable) {
        let input = self.input
        var cursor = bytes.cursor
        while let found = cursor.next(in: input) {
            let content = Span(found.content)
            let number = found.number
            guard number > 0 else { throw Unreadable() }
            guard number < shape.numbers.count else { continue }
            let place = Int(self.layout.places[shape.numbers.lowerBound + number])
            guard place >= 0 else { continue }
            let field = self.layout.fields[shape.fields.lowerBound + place]
            guard Self.wireType(field) == found.wireType else { throw Unreadable() }
            let last = self.lasts[base + place]
            // For a scalar the last occurrence wins; messages are merged.
            if last >= 0, case .singular = field.label, field.kind != .message {
                self.spans[last] = content
                continue
            }
            let new = self.spans.count
            self.spans.append(content)
            if last >= 0 { self.spans[last].next = new } else { self.firsts[base + place] = new }
            self.lasts[base + place] = new
        }
        guard cursor.isAtEnd else { throw Unreadable() }
    }

    private static func wireType(_ field: JSONLayout.Field) -> UInt8 {
        if case .map = field.label { return 2 }
        return switch field.kind {
        case .bool, .int32, .int64, .uint32, .uint64: 0
        case .double: 1
        case .float: 5
        case .string, .bytes, .message: 2
        }
    }

    // MARK: fields

    /// - Parameter found: the index of the span of the field's first occurrence; -1 if it is not set.
    private mutating func field(
        _ field: JSONLayout.Field,
        found: Int,
        isFirst: inout Bool,
        depth: Int
    ) throws(Unreadable) {
        if field.isInline { return try self.fields(field.inner, chain: found, isFirst: &isFirst, depth: depth + 1) }
        let isValue = if case .singular = field.label { !field.isPointer } else { false }
        let isSet = found >= 0 && (!isValue || !self.isZero(field.kind, found))
        if !isSet, field.isLeftOut { return }
        let start = self.output.count
        let wasFirst = isFirst
        if !isFirst { self.raw(",") }
        isFirst = false
        let end = self.output.count + field.name.count
        for block in field.name.lowerBound / 16..<(field.name.upperBound + 15) / 16 {
            self.output.append(block: self.layout.text[block])
        }
        self.output.truncate(to: end)
        guard isSet else { return try self.absent(field, depth: depth) }
        switch field.label {
        case .singular:
            try self.value(field, found, depth: depth)
            // An unset time has several encodings, so it is known by its `null`, which `omitzero` leaves out.
            if field.kind == .message, isValue, field.isLeftOut, self.output[end] == UInt8(ascii: "n") {
                self.output.truncate(to: start)
                isFirst = wasFirst
            }
        case .repeated:
            self.raw("[")
            var link = found
            while link >= 0 {
                if link != found { self.raw(",") }
                // The occurrences are elements here, not parts of one message.
                let next = self.spans[link].next
                self.spans[link].next = -1
                try self.value(field, link, depth: depth)
                link = next
            }
            self.raw("]")
        case .map: try self.map(field, found, depth: depth)
        }
    }

    /// True if a non-pointer value is the zero value, which means unset. An empty message is encoded as unset too.
    private func isZero(_ kind: JSONLayout.Kind, _ found: Int) -> Bool {
        let span = self.spans[found]
        return switch kind {
        case .string, .bytes: span.start == span.end
        case .message: false
        // A varint has seven value bits per byte and must be decoded; a fixed-width number uses all eight.
        case .double, .float: self.input[span.start..<span.end].allSatisfy { $0 == 0 }
        case .int32, .uint32: UInt32(truncatingIfNeeded: self.number(span)) == 0
        case .bool, .int64, .uint64: self.number(span) == 0
        }
    }

    private mutating func absent(_ field: JSONLayout.Field, depth: Int) throws(Unreadable) {
        guard case .singular = field.label else { return self.raw(field.isItems ? "[]" : "null") }
        guard !field.isPointer else { return self.raw("null") }
        switch field.kind {
        case .message: try self.object(field.inner, -1, depth: depth + 1)
        case .bool: self.raw("false")
        case .string: self.raw(#""""#)
        case .bytes: self.raw("null")
        default: self.raw("0")
        }
    }

    mutating func value(_ field: JSONLayout.Field, _ found: Int, depth: Int) throws(Unreadable) {
        let span = self.spans[found]
        switch field.kind {
        case .bool: self.raw(self.number(span) != 0 ? "true" : "false")
        case .int32: self.digits(Int32(truncatingIfNeeded: self.number(span)))
        case .int64: self.digits(Int64(bitPattern: self.number(span)))
        case .uint32: self.digits(UInt32(truncatingIfNeeded: self.number(span)))
        case .uint64: self.digits(self.number(span))
        case .double: self.output.append(contentsOf: JSONValue.double(Double(bitPattern: self.fixed(span))).encoded)
        case .float:
            let float = Float(bitPattern: UInt32(truncatingIfNeeded: self.fixed(span)))
            self.output.append(contentsOf: JSONValue.double(Double(float)).encoded)
        case .string: try self.text(span)
        case .bytes:
            let bytes = UnsafeBufferPointer(rebasing: self.input[span.start..<span.end])
            self.raw("\"")
            self.output.append(base64Of: UnsafeRawBufferPointer(bytes))
            self.raw("\"")
        case .message: try self.object(field.inner, found, depth: depth + 1, withTypeMeta: field.isTyped)
        }
    }

    mutating func text(_ span: Span) throws(Unreadable) {
        let text = UnsafeBufferPointer(rebasing: self.input[span.start..<span.end])
        if text.isPlain {
            self.raw("\"")
            self.output.append(contentsOf: text)
            self.raw("\"")
            return
        }
        guard String(validating: text, as: UTF8.self) != nil else { throw Unreadable() }
        self.write { $0.appendJSON(utf8: text) }
    }
}
