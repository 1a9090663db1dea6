extension Message {
    /// The number of objects from which on the memory that sharing saves is worth its time.
    static let sharedCountMin = 2_048

    /// Returns an equal message that uses the memory of `model` for the parts that both have in common. Most of a pod
    /// equals its siblings, and much of it any other pod.
    func sharingStorage(with model: Message?, depth: Int = 8) -> Message {
        guard let model, self.schema == model.schema, depth > 0 else { return self }
        var result = self
        for field in self.setFields {
            guard let other = model[Int(field.number)] else { continue }
            result[Int(field.number)] = field.value.sharingStorage(with: other, depth: depth - 1)
        }
        return result
    }
}

extension Value {
    fileprivate func sharingStorage(with model: Value, depth: Int) -> Value {
        if self == model { return model }
        switch (self, model) {
        case (.message(let message), .message(let other)):
            return .message(message.sharingStorage(with: other, depth: depth))
        case (.list(var items), .list(let others)):
            for (place, other) in zip(items.indices, others) {
                items[place] = items[place].sharingStorage(with: other, depth: depth)
            }
            return .list(items)
        default: return self
        }
    }
}
