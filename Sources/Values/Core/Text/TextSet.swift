/// A set of strings that are compared by their UTF-8 bytes.
///
/// `Set<String>` takes canonically equivalent strings for one. Use this type wherever the elements can be any text
/// that a client chose. As in a `Set`, their order is not defined.
package struct TextSet: Hashable, Sendable {
    private var storage: Set<TextKey> = []

    package init() {}

    package init(_ elements: some Sequence<String>) { self.formUnion(elements) }

    /// Other modules run the generic initializer unspecialized.
    package init(_ elements: [String]) { self.formUnion(elements) }

    package var isEmpty: Bool { self.storage.isEmpty }

    package func contains(_ element: String) -> Bool { self.storage.contains(TextKey(element)) }

    @discardableResult package mutating func insert(_ element: String) -> (inserted: Bool, memberAfterInsert: String) {
        (self.storage.insert(TextKey(element)).inserted, element)
    }

    @discardableResult package mutating func remove(_ element: String) -> String? {
        self.storage.remove(TextKey(element))?.text
    }

    package mutating func formUnion(_ other: some Sequence<String>) {
        for element in other { self.insert(element) }
    }

    package func union(_ other: some Sequence<String>) -> TextSet {
        var result = self
        result.formUnion(other)
        return result
    }

    package func subtracting(_ other: some Sequence<String>) -> TextSet {
        var result = self
        for element in other { result.remove(element) }
        return result
    }

    /// As with `Set`, the result is a set again, in which an element is found in constant time.
    package func filter(_ isIncluded: (String) throws -> Bool) rethrows -> TextSet {
        TextSet(try self.storage.lazy.map(\.text).filter(isIncluded))
    }

    package func isSubset(of other: some Sequence<String>) -> Bool { self.subtracting(other).isEmpty }
}

extension TextSet: Collection {
    package typealias Index = Set<TextKey>.Index

    package var startIndex: Index { self.storage.startIndex }
    package var endIndex: Index { self.storage.endIndex }
    package var count: Int { self.storage.count }
    package func index(after index: Index) -> Index { self.storage.index(after: index) }
    package subscript(index: Index) -> String { self.storage[index].text }
}

extension TextSet: ExpressibleByArrayLiteral {
    package init(arrayLiteral elements: String...) { self.init(elements) }
}
