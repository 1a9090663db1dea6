/// The members of a JSON object, in order. Two objects are equal when they have equal members in any order.
public struct JSONObject: Sendable {
    @usableFromInline package private(set) var members: [Member] = []
    /// The index of each key, kept only for objects that are too large for a linear scan.
    private var places: TextMap<Int>?

    /// A key with its value.
    public struct Member: Hashable, Sendable {
        /// The member's name.
        public var key: String
        /// The member's value.
        public var value: JSONValue

        package init(key: String, value: JSONValue) {
            self.key = key
            self.value = value
        }
    }

    private static let scanMax = 32

    /// Creates an empty object.
    public init() {}

    /// Creates an object. A repeated key keeps the position of its first occurrence and the value of its last.
    @inlinable public init(_ members: some Sequence<(String, JSONValue)>) {
        self.init()
        for (key, value) in members { self[key] = value }
    }

    /// - Parameter members: no two of them may have the same key.
    package init(distinct members: [Member]) {
        self.members = members
        self.index()
    }

    /// The members of a dictionary, sorted by key.
    package init(byKey members: [String: JSONValue]) {
        for (key, value) in members.sorted(by: { $0.key < $1.key }) { self[key] = value }
    }

    /// The keys, in order.
    public var keys: [String] { self.members.map(\.key) }
    /// The number of members.
    @inlinable public var count: Int { self.members.count }
    /// True if there are no members.
    @inlinable public var isEmpty: Bool { self.members.isEmpty }

    /// The value of a key. Setting nil removes the member.
    public subscript(key: String) -> JSONValue? {
        get { self.place(of: key).map { self.members[$0].value } }
        set {
            let place = self.place(of: key)
            if let newValue { return self.set(newValue, key, at: place) }
            guard let place else { return }
            self.members.remove(at: place)
            self.places?[key] = nil
            self.places = self.places?.mapValues { $0 > place ? $0 - 1 : $0 }
        }
    }

    /// Sets the member at an index that was already looked up, or appends it if `place` is nil.
    mutating func set(_ value: JSONValue, _ key: String, at place: Int?) {
        if let place {
            self.members[place].value = value
            return
        }
        if self.members.isEmpty { self.members.reserveCapacity(4) }
        self.members.append(Member(key: key, value: value))
        if self.places != nil { self.places?[key] = self.members.count - 1 } else { self.index() }
    }

    /// Removes several members in a single pass.
    package mutating func remove(_ keys: TextSet) {
        guard !keys.isEmpty else { return }
        self.members.removeAll { keys.contains($0.key) }
        self.places = nil
        self.index()
    }

    /// The members, sorted by the bytes of their keys.
    package var membersByName: [Member] {
        // Objects from the store are usually sorted already.
        self.isSorted ? self.members : self.members.sorted { $0.key < $1.key }
    }

    var isSorted: Bool {
        self.members.indices.dropFirst().allSatisfy { self.members[$0 - 1].key < self.members[$0].key }
    }

    /// True if one object is an unchanged copy of the other.
    package func sharesStorage(with other: JSONObject) -> Bool {
        self.members.withUnsafeBufferPointer { own in
            other.members.withUnsafeBufferPointer { $0.baseAddress == own.baseAddress }
        }
    }

    /// The index of a member.
    func place(of key: String) -> Int? {
        if let places = self.places { return places[key] }
        for index in self.members.indices where self.members[index].key.isSame(as: key) { return index }
        return nil
    }

    private mutating func index() {
        guard self.members.count > Self.scanMax else { return }
        self.places = TextMap(self.members.enumerated().map { ($1.key, $0) })
    }
}

extension JSONObject: Hashable {
    public static func == (left: JSONObject, right: JSONObject) -> Bool {
        guard left.count == right.count else { return false }
        // Arrays that share their storage are equal at once.
        let hasSameOrder = left.members.indices.allSatisfy { left.members[$0].key.isSame(as: right.members[$0].key) }
        return hasSameOrder ? left.members == right.members : left.members.allSatisfy { right[$0.key] == $0.value }
    }

    public func hash(into hasher: inout Hasher) {
        for member in self.membersByName { hasher.combine(member) }
    }
}

extension JSONObject: ExpressibleByDictionaryLiteral {
    public init(dictionaryLiteral elements: (String, JSONValue)...) {
        self.init(elements)
    }
}

extension JSONObject: Sequence {
    @inlinable public func makeIterator() -> IndexingIterator<[Member]> { self.members.makeIterator() }
}
