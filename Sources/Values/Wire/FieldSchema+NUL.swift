extension FieldSchema {
    /// The byte that stands for NUL while libprotobuf-c, whose strings end at NUL, holds a text. UTF-8 never has it,
    /// and no length changes.
    static let standInForNUL: UInt8 = 0xFF

    private static let freeTexts: Set<String> = [
        "data", "stringData", "annotations", "value", "command", "args", "cmd", "message", "note", "description",
        "pattern", "rule", "expression",
    ]

    /// True if the field's values may contain U+0000, as free text may. Names and paths may not: the kernel would end
    /// them there, and so use another file than the one that was validated.
    package var allowsNUL: Bool { Self.freeTexts.contains(self.name) }
}
