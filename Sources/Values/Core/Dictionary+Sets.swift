extension Dictionary {
    /// Takes an element out of the set of a key, which goes with its last one.
    package mutating func remove<Element>(_ element: Element, from key: Key) where Value == Set<Element> {
        self[key]?.remove(element)
        if self[key]?.isEmpty == true { self[key] = nil }
    }
}
