/// A growable, uniquely owned buffer of plain values. When millions of short pieces are appended, `Array`'s
/// copy-on-write check costs more than the appending.
struct ScratchList<Element: BitwiseCopyable>: ~Copyable {
    private var storage: UnsafeMutablePointer<Element>
    private var capacity: Int
    private(set) var count = 0

    init(capacity: Int) {
        self.storage = .allocate(capacity: capacity)
        self.capacity = capacity
    }

    deinit { self.storage.deallocate() }

    subscript(index: Int) -> Element {
        get { self.storage[self.checked(index)] }
        set { self.storage[self.checked(index)] = newValue }
    }

    /// The elements. The pointer is valid until the list changes.
    var elements: UnsafeBufferPointer<Element> { UnsafeBufferPointer(start: self.storage, count: self.count) }

    @inline(__always)
    mutating func append(_ element: Element, count: Int = 1) {
        self.extend(by: count).initialize(repeating: element, count: count)
    }

    @inline(__always)
    mutating func append(contentsOf elements: UnsafeBufferPointer<Element>) {
        guard let start = elements.baseAddress else { return }
        self.extend(by: elements.count).initialize(from: start, count: elements.count)
    }

    mutating func append(contentsOf elements: [Element]) {
        elements.withUnsafeBufferPointer { self.append(contentsOf: $0) }
    }

    /// Keeps the first `count` elements, without releasing capacity.
    mutating func truncate(to count: Int) { self.count = min(max(0, count), self.count) }

    @inline(__always)
    private func checked(_ index: Int) -> Int {
        precondition(index >= 0 && index < self.count, "the index lies in the list")
        return index
    }

    @inline(__always)
    private mutating func extend(by count: Int) -> UnsafeMutablePointer<Element> {
        if self.count + count > self.capacity { self.grow(to: 2 * (self.count + count)) }
        defer { self.count += count }
        return self.storage + self.count
    }

    @inline(never)
    private mutating func grow(to capacity: Int) {
        let larger = UnsafeMutablePointer<Element>.allocate(capacity: capacity)
        larger.initialize(from: self.storage, count: self.count)
        self.storage.deallocate()
        self.storage = larger
        self.capacity = capacity
    }
}

extension ScratchList<UInt8> {
    @inline(__always)
    mutating func append(block: SIMD16<UInt8>) {
        UnsafeMutableRawPointer(self.extend(by: 16)).storeBytes(of: block, as: SIMD16<UInt8>.self)
    }

    mutating func append(base64Of bytes: UnsafeRawBufferPointer) {
        let count = Base64.encodedCount(bytes.count)
        Base64.encode(bytes, into: UnsafeMutableRawBufferPointer(start: self.extend(by: count), count: count))
    }

    /// Appends a number in decimal.
    mutating func append(digitsOf number: UInt64) {
        if number >= 10 { self.append(digitsOf: number / 10) }
        self.append(UInt8(ascii: "0") + UInt8(number % 10))
    }
}
