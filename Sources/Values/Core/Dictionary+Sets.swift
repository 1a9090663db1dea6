extension Dictionary {
    /// Removes an element from the set stored under a key, and removes the key if the set becomes empty.
    package mutating func remove<Element>(_ element: Element, from key: Key) where Value == Set<Element> {
        self[key]?.remove(element)
        if self[key]?.isEmpty == true { self[key] = nil }
    }
}
