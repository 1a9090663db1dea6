/// A string that is hashed and compared by its UTF-8 bytes in generic code too: the key of `TextMap` and `TextSet`.
@usableFromInline package struct TextKey: Hashable, Sendable {
    @usableFromInline let text: String

    @inlinable package init(_ text: String) { self.text = text }

    @usableFromInline package static func == (left: Self, right: Self) -> Bool { left.text == right.text }
    @usableFromInline package func hash(into hasher: inout Hasher) { hasher.combine(self.text) }
}
