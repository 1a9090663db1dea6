/// Typed access to fields by number: what the properties of the generated views are made of.
///
/// Other modules call these unspecialized, on every hot path. So they use no key path, which generic code builds anew
/// at each call, and no `map` or `flatMap`, each of which looks up type metadata. Within this module they are
/// specialized but not inlined: a copy in each of 2,000 properties would take a minute to compile.
///
/// A list or a map is converted whole at each access. So a loop reads it once before it begins, and changes its
/// elements by `updateEach`.
extension Message {
    /// A field whose zero value means the same as its absence.
    package subscript<T: FieldValue>(number: Int) -> T {
        @specialized(where T == String) @specialized(where T == Bool)
        @inline(never) get {
            guard let value = self[number], let typed = T(value) else { return T.zero }
            return typed
        }
        @inline(never) set {
            let value = newValue.fieldValue
            self[number] = value.isZero && !self.keepsEmptyMessage(number) ? nil : value
        }
    }

    /// A field whose presence is distinct from its zero value.
    package subscript<T: FieldValue>(optional number: Int) -> T? {
        @inline(never) get {
            guard let value = self[number] else { return nil }
            return T(value)
        }
        @inline(never) set { self[number] = newValue?.fieldValue }
    }

    package subscript<T: FieldValue>(list number: Int) -> [T] {
        @specialized(where T == String)
        @inline(never) get {
            guard case .list(let values) = self[number] else { return [] }
            FieldSteps.add(values.count)
            var list: [T] = []
            list.reserveCapacity(values.count)
            for value in values {
                if let typed = T(value) { list.append(typed) }
            }
            return list
        }
        @specialized(where T == String)
        @inline(never) set {
            FieldSteps.add(newValue.count)
            var values: [Value] = []
            values.reserveCapacity(newValue.count)
            for index in 0..<newValue.count { values.append(newValue[index].fieldValue) }
            self[number] = values.isEmpty ? nil : .list(values)
        }
    }

    package subscript<T: FieldValue>(map number: Int) -> [String: T] {
        @specialized(where T == String)
        @inline(never) get {
            guard case .map(let values) = self[number] else { return [:] }
            FieldSteps.add(values.count)
            return values.dictionary { T($0) }
        }
        @specialized(where T == String)
        @inline(never) set {
            FieldSteps.add(newValue.count)
            self[number] = newValue.isEmpty ? nil : .map(TextMap(newValue) { $0.fieldValue })
        }
    }

    /// Returns true for a message field of a protocol without JSON rules (CRI, etcd, containerd), where an empty
    /// message differs from an absent one.
    private func keepsEmptyMessage(_ number: Int) -> Bool {
        guard let field = self.schema.field(number: number), case .message = field.kind else { return false }
        return !field.hasJSONName && !field.isInline
    }
}

extension Array {
    /// Changes each element. On a list of a message, this converts the list once, and not once for each element.
    package mutating func updateEach(_ change: (inout Element) throws -> Void) rethrows {
        for place in self.indices { try change(&self[place]) }
    }
}
