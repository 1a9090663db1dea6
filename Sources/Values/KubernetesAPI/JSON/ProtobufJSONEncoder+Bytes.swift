/// Numbers, maps and messages with a JSON form of their own.
extension ProtobufJSONEncoder {
    // MARK: numbers

    /// A varint that was read before.
    func number(_ span: Span) -> UInt64 {
        var position = span.start
        return Varint.read(at: &position, end: span.end) { self.input[$0] } ?? 0
    }

    /// A number of fixed width, the lowest byte first.
    func fixed(_ span: Span) -> UInt64 {
        self.input[span.start..<span.end].reversed().reduce(0) { $0 << 8 | UInt64($1) }
    }

    // MARK: maps

    /// Keys are written in the order of their bytes.
    mutating func map(_ field: JSONLayout.Field, _ found: Int, depth: Int) throws(Unreadable) {
        let mark = self.entries.count
        var link = found
        var isSorted = true
        while link >= 0 {
            let span = self.spans[link]
            let entry = try self.entry(span)
            if self.entries.count > mark, let last = self.entries.last, !self.isBefore(last, entry) { isSorted = false }
            self.entries.append(entry)
            link = span.next
        }
        if !isSorted {
            let sorted = self.entries[mark...].sorted { left, right in
                self.isBefore(left, right) || (!self.isBefore(right, left) && left.key.start < right.key.start)
            }
            // If a key occurs twice, the last value wins.
            let unique = sorted.indices.filter { index in
                index + 1 == sorted.count || self.isBefore(sorted[index], sorted[index + 1])
            }
            self.entries.replaceSubrange(mark..., with: unique.map { sorted[$0] })
        }
        self.raw("{")
        for index in mark..<self.entries.count {
            let entry = self.entries[index]
            if index > mark { self.raw(",") }
            try self.text(entry.key)
            self.raw(":")
            self.spans.append(entry.value)
            try self.value(field, self.spans.count - 1, depth: depth)
            self.spans.truncate(to: self.spans.count - 1)
        }
        self.raw("}")
        self.entries.removeLast(self.entries.count - mark)
    }

    private func entry(_ span: Span) throws(Unreadable) -> Entry {
        var entry = Entry(key: Span(span.end..<span.end), value: Span(span.end..<span.end))
        var cursor = span.cursor
        while let field = cursor.next(in: self.input) {
            // Kubernetes has no maps of numbers.
            guard field.hasLength else { throw Unreadable() }
            if field.number == FieldNumber.MapEntry.key { entry.key = Span(field.content) }
            if field.number == FieldNumber.MapEntry.value { entry.value = Span(field.content) }
        }
        guard cursor.isAtEnd else { throw Unreadable() }
        return entry
    }

    private func isBefore(_ left: Entry, _ right: Entry) -> Bool {
        let left = left.key
        let right = right.key
        return self.input[left.start..<left.end].lexicographicallyPrecedes(self.input[right.start..<right.end])
    }

    // MARK: forms

    /// Writes a message that has a special JSON form. The common forms are read directly from the bytes.
    mutating func form(_ place: Int, _ chain: Int) throws(Unreadable) {
        let schema = self.layout.schemas[place]
        switch self.layout.shapes[place].form {
        case .quantity:
            let text = try self.last(FieldNumber.Quantity.string, of: chain)
            if let text, text.start < text.end { return try self.text(text) }
            return self.raw(#""0""#)
        case .rawValue, .rawObject:
            let raw = try self.last(JSONForm.rawField(of: schema), of: chain)
            guard let raw, raw.start < raw.end else { return self.raw("null") }
            self.output.append(contentsOf: UnsafeBufferPointer(rebasing: self.input[raw.start..<raw.end]))
        case .time where chain >= 0 && self.spans[chain].next < 0:
            guard let seconds = try self.seconds(self.spans[chain]) else { return self.raw("null") }
            self.raw("\"")
            self.write { TimeText.append(seconds: seconds, to: &$0) }
            self.raw("\"")
        case .time where chain < 0: self.raw("null")
        default:
            var bytes: [UInt8] = []
            var link = chain
            while link >= 0 {
                bytes.append(contentsOf: self.input[self.spans[link].start..<self.spans[link].end])
                link = self.spans[link].next
            }
            guard let message = try? Message(schema, protobuf: bytes) else { throw Unreadable() }
            self.output.append(contentsOf: MessageJSONEncoder.encode(message, withTypeMeta: false))
        }
    }

    /// Returns the seconds of a `Time`; nil if it is unset.
    private func seconds(_ span: Span) throws(Unreadable) -> Int64? {
        var seconds: Int64?
        var nanoseconds: Int32 = 0
        var cursor = span.cursor
        while let field = cursor.next(in: self.input) {
            guard field.isVarint else { throw Unreadable() }
            if field.number == FieldNumber.Time.seconds { seconds = Int64(bitPattern: field.value) }
            if field.number == FieldNumber.Time.nanos { nanoseconds = Int32(truncatingIfNeeded: field.value) }
        }
        guard cursor.isAtEnd else { throw Unreadable() }
        return seconds ?? (nanoseconds == 0 ? nil : 0)
    }

    /// Returns the last occurrence of a length-delimited field in a message.
    private func last(_ number: Int, of chain: Int) throws(Unreadable) -> Span? {
        var found: Span?
        var link = chain
        while link >= 0 {
            let span = self.spans[link]
            var cursor = span.cursor
            while let field = cursor.next(in: self.input) {
                guard field.number == number else { continue }
                guard field.hasLength else { throw Unreadable() }
                found = Span(field.content)
            }
            guard cursor.isAtEnd else { throw Unreadable() }
            link = span.next
        }
        return found
    }
}
