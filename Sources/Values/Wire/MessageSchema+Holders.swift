extension MessageSchema {
    /// These types, and all that hold one of them at any depth.
    package static func holders(of types: Set<MessageSchema>) -> Set<MessageSchema> {
        var holders = types
        while true {
            let more = MessageSchema.all.filter { schema in
                schema.jsonForm == nil && !holders.contains(schema)
                    && schema.fields.contains { $0.message.map(holders.contains) ?? false }
            }
            guard !more.isEmpty else { return holders }
            holders.formUnion(more)
        }
    }
}
