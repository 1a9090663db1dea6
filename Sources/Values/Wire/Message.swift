/// A message of any type, as a value: the fields that are set, by ascending number.
///
/// It is the one representation that all generic code works on (codecs, patches, defaulting, validation, tables);
/// the generated types are views with named properties over it. Outside of Martlet it is opaque.
public struct Message: Sendable {
    package let schema: MessageSchema
    private var entries: [Entry] = []

    /// One field that is set.
    package struct Entry: Hashable, Sendable {
        // In this order the number fits into the padding of the value, which makes 24 bytes instead of 32.
        package var value: Value
        package var number: Int32

        init(number: Int32, value: Value) {
            self.value = value
            self.number = number
        }
    }

    package init(_ schema: MessageSchema) {
        self.schema = schema
    }

    /// No field is set.
    package var isEmpty: Bool { self.entries.isEmpty }

    /// The fields that are set, by ascending number.
    package var setFields: [Entry] { self.entries }

    /// The value of a field; nil when it is not set. Setting nil clears it.
    package subscript(number: Int) -> Value? {
        get {
            guard let place = self.place(of: number) else { return nil }
            return self.entries[place].value
        }
        set {
            guard let newValue else { return self.remove(number) }
            if let place = self.place(of: number) {
                self.entries[place].value = newValue
            } else {
                self.insert(number, newValue)
            }
        }
    }

    package func has(_ number: Int) -> Bool { self.place(of: number) != nil }

    /// Changes the value of a field in place, without a copy of what it holds.
    package mutating func update<R>(_ number: Int, _ body: (inout Value?) throws -> R) rethrows -> R {
        guard let place = self.place(of: number) else {
            var value: Value?
            let result = try body(&value)
            if let value { self.insert(number, value) }
            return result
        }
        var value: Value? = self.entries[place].value
        self.entries[place].value = .bool(false)
        let result = try body(&value)
        if let value { self.entries[place].value = value } else { self.entries.remove(at: place) }
        return result
    }

    /// Makes room for this many set fields.
    package mutating func reserveCapacity(_ count: Int) {
        if count > 1 { self.entries.reserveCapacity(min(count, self.schema.fields.count)) }
    }

    /// Visits the fields that the message's JSON object has, in its order and with those of inline messages. The value
    /// is nil for an unset field that JSON shows all the same.
    package func forEachMember(_ visit: (FieldSchema, Value?) -> Void) {
        for field in self.schema.fieldsInJSONOrder {
            let place = self.place(of: field.number)
            if field.isInline, let schema = field.message {
                if let place, case .message(let inner) = self.entries[place].value {
                    inner.forEachMember(visit)
                } else {
                    Message(schema).forEachMember(visit)
                }
            } else if let place {
                if field.hasJSONName { visit(field, self.entries[place].value) }
            } else if field.hasJSONName, !field.isLeftOut {
                visit(field, nil)
            }
        }
    }

    private func place(of number: Int) -> Int? {
        FieldSteps.add(1)
        var place = 0
        while place < self.entries.count, Int(self.entries[place].number) < number { place += 1 }
        return place < self.entries.count && Int(self.entries[place].number) == number ? place : nil
    }

    private mutating func remove(_ number: Int) {
        if let place = self.place(of: number) { self.entries.remove(at: place) }
    }

    private mutating func insert(_ number: Int, _ value: Value) {
        if let field = self.schema.field(number: number), field.oneof != 0 {
            self.entries.removeAll { self.schema.field(number: Int($0.number))?.oneof == field.oneof }
        }
        let entry = Entry(number: Int32(number), value: value)
        var place = self.entries.count
        while place > 0, self.entries[place - 1].number > entry.number { place -= 1 }
        if place == self.entries.count { self.entries.append(entry) } else { self.entries.insert(entry, at: place) }
    }

    /// Appends a field whose number is higher than that of every set field. Decoders use this.
    mutating func append(_ number: Int, _ value: Value) {
        self.entries.append(Entry(number: Int32(number), value: value))
    }
}

// Not inlined: each of the generated views would hold copies of these.
extension Message: Hashable {
    @inline(never) public static func == (left: Message, right: Message) -> Bool {
        FieldSteps.add(1)
        return left.schema == right.schema && left.entries == right.entries
    }

    @inline(never) public func hash(into hasher: inout Hasher) {
        hasher.combine(self.entries)
    }
}
