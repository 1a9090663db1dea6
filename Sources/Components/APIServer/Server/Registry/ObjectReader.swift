internal import Core
internal import KubernetesAPI
internal import Store

/// Reads the objects that a request selects in batches, all at one revision of the store.
///
/// A copy of the reader continues from the same position.
struct ObjectReader: Sendable {
    /// The approximate size of one batch in bytes, large enough to make each read efficient.
    private static let pieceBytes = ListPage.bytesMax
    private static let countMax = 10_000
    /// The stored size at which a list with a `limit` ends early, with a `continue` token. A limit of objects is none
    /// of bytes, and clients cannot hold a page of any size.
    static let pageBytesMax = 64 << 20

    let call: ResourceCall
    let selector: ObjectSelector
    private let store: any KeyValueStore
    /// The index and the field value to look up; nil if all objects must be scanned.
    private let index: (FieldIndex, String)?
    /// Index results not yet returned; nil until the index is queried.
    private var found: ArraySlice<StoredValue>?
    private let isContinued: Bool
    /// The key prefix that continue tokens are relative to.
    private let prefix: [UInt8]
    private let end: [UInt8]
    private var start: [UInt8]
    /// The revision being read; 0 until the first read has determined the latest.
    private(set) var revision: Int64
    private(set) var isAtEnd = false
    /// True if the list has a `limit`, so it may end before the collection does.
    let isLimited: Bool
    /// The number of objects left before the limit.
    private var left: Int
    /// The size of the objects that have been returned.
    private var listedBytes = 0
    /// The `continue` token, once the limit is reached.
    private(set) var token: ContinueToken?
    /// The `remainingItemCount` at the limit, if known.
    private(set) var remainingCount: Int64?
    private let filter: ListFilter
    /// The read batch size, adapted to the size of earlier objects.
    private var count = 64
    /// Reads from the embedded store never suspend, so the reader itself has to give way to other requests.
    private var slice = TimeSlice()

    /// - Parameter options: the revision and position to start at; nil starts at the first object of the latest state.
    init(
        call: ResourceCall,
        selector: ObjectSelector,
        objects: ResourceStorage,
        options: ListQuery? = nil
    ) {
        let keys = call.codec.keys
        // Continue tokens are relative to the start of the collection.
        let range = options?.token == nil ? selector.range(in: keys) : keys.range(namespace: call.namespace)
        self.call = call
        self.selector = selector
        self.store = objects.store
        // The index holds only the latest state, and cannot resume a paged list.
        let index = options?.token == nil && options?.revision ?? 0 <= 0 ? objects.index : nil
        self.index = index.flatMap { index in selector.fields.requiredValue(of: index.field).map { (index, $0) } }
        self.filter = ListFilter(selector, of: call, cache: objects.listCache)
        self.isContinued = options?.token != nil
        self.prefix = range.start
        self.end = range.end
        self.start = range.start + (options?.token.map { Array($0.start.utf8) } ?? [])
        self.revision = options?.revision ?? 0
        let limit = options?.limit ?? 0
        self.isLimited = limit > 0
        self.left = limit > 0 ? limit : .max
    }

    /// Returns the next batch of objects, which is empty only at the end.
    mutating func next() async throws -> [StoredValue] {
        var selected: [StoredValue] = []
        var bytes = 0
        while !self.isAtEnd, bytes < Self.pieceBytes {
            try await self.slice.yieldIfUsedUp()
            // With a selector more must be read than is wanted.
            let page = try await self.read(self.selector.isEverything ? min(self.left, self.count) : self.count)
            var passed = 0
            for value in page.values where self.left > 0 {
                passed += 1
                guard try self.filter.selects(value) else { continue }
                selected.append(value)
                bytes += value.value.count
                self.listedBytes += value.value.count
                self.left = self.isLimited && self.listedBytes >= Self.pageBytesMax ? 0 : self.left - 1
            }
            if passed > 0 { self.start = page.values[passed - 1].key + [0] }
            let read = page.values.reduce(1) { $0 + $1.value.count }
            self.count = min(max(Self.pieceBytes * page.values.count / read, 1), Self.countMax)
            self.isAtEnd = self.left == 0 || !page.more
            if self.left == 0, page.more || passed < page.values.count { await self.breakOff() }
        }
        return selected
    }

    /// Passes the next objects to `body` directly from the store's memory, so that they are not copied twice.
    /// - Returns: false if the list is filtered or limited, or the store cannot do that. Use `next()` then.
    mutating func show(_ body: (_ value: Span<UInt8>, _ modRevision: Int64) -> Void) async throws -> Bool {
        guard self.selector.isEverything, self.index == nil, !self.isLimited else { return false }
        try await self.slice.yieldIfUsedUp()
        let store = self.store
        let start = self.start
        let end = self.end
        let revision = self.revision
        var bytes = 0
        var next = [UInt8]()
        let shown = try await self.reading {
            try await store.show(start: start, end: end, revision: revision, skipping: Self.skipsNothing) {
                key,
                value,
                modRevision in
                guard bytes < Self.pieceBytes else {
                    next = key.withUnsafeBufferPointer { Array($0) }
                    return false
                }
                bytes += value.count
                body(value, modRevision)
                return true
            }
        }
        guard let shown else { return false }
        self.revision = shown
        self.start = next
        self.isAtEnd = next.isEmpty
        return true
    }

    /// Returns all of a short list from the cache, so that no object is loaded or decrypted.
    /// - Returns: nil if the list is filtered or long, or if an object has changed. Use `next()` then.
    func cached(in cache: ListCache.Section<ListItem>) async throws -> (items: [ListItem], revision: Int64)? {
        guard self.selector.isEverything else { return nil }
        var items: [ListItem] = []
        var bytes = 0
        var isComplete = true
        func take(key: Span<UInt8>, modRevision: Int64) -> Bool {
            guard items.count < self.left, bytes < Self.pieceBytes else { return false }
            guard let item = cache.known(key: key, revision: modRevision) else { return false }
            items.append(item)
            bytes += item.count
            return true
        }
        func giveUp(key: Span<UInt8>, value: Span<UInt8>, modRevision: Int64) -> Bool {
            isComplete = false
            return false
        }
        let revision = try await self.reading {
            try await self.store.show(start: self.start, end: self.end, revision: self.revision, skipping: take, giveUp)
        }
        guard let revision, isComplete else { return nil }
        return (items, revision)
    }

    private static func skipsNothing(key: Span<UInt8>, modRevision: Int64) -> Bool { false }

    /// Sets the continue token and the remaining count, when the limit is reached before the end.
    private mutating func breakOff() async {
        self.token = self.token(from: self.start)
        guard self.selector.isEverything else { return }
        // The count is optional, so an error is ignored.
        self.remainingCount = try? await self.store.count(start: self.start, end: self.end, revision: self.revision)
    }

    /// Returns a page with `values` and all remaining objects.
    mutating func rest(after values: [StoredValue] = []) async throws -> ObjectPage {
        var page = ObjectPage(items: values)
        while !self.isAtEnd { page.items += try await self.next() }
        page.revision = self.revision
        page.token = self.token
        page.remainingCount = self.remainingCount
        return page
    }

    private func token(from key: [UInt8]) -> ContinueToken {
        let start = String(decoding: key.dropFirst(self.prefix.count), as: UTF8.self)
        return ContinueToken(revision: self.revision, start: start)
    }

    private mutating func read(_ limit: Int) async throws -> ListPage {
        let page: ListPage
        if let index {
            page = try await self.read(limit, index)
        } else {
            page = try await self.readRange(limit)
        }
        self.revision = page.revision
        return page
    }

    private mutating func read(_ limit: Int, _ index: (FieldIndex, text: String)) async throws -> ListPage {
        if self.found == nil {
            let (values, revision) = try await index.0.find(index.text)
            self.found = values.filter { $0.key.starts(with: self.prefix) }[...]
            self.revision = revision
        }
        let values = self.found?.prefix(limit) ?? []
        self.found?.removeFirst(values.count)
        return ListPage(values: Array(values), revision: self.revision, more: self.found?.isEmpty == false)
    }

    private func readRange(_ limit: Int) async throws -> ListPage {
        try await self.reading {
            if !self.selector.isEverything, let page = try await self.readCandidates(limit) { return page }
            return try await self.store.list(start: self.start, end: self.end, limit: limit, revision: self.revision)
        }
    }

    /// Reads a page without the objects that are known not to match; nil if the store cannot skip any. Of their place
    /// in history, its values have only the `modRevision`.
    private func readCandidates(_ limit: Int) async throws -> ListPage? {
        var values: [StoredValue] = []
        var bytes = 0
        var skipped = 0
        var isFull = false
        var hasLaterKeys = false
        // A long selector makes shorter pages, between which other requests get their turn.
        let terms = self.selector.labels.requirements.reduce(self.selector.fields.requirements.count) {
            $0 + max(1, $1.values.count)
        }
        let filter = self.filter
        let skippedMax = Self.countMax / max(1, terms)
        let revision = try await self.store.show(start: self.start, end: self.end, revision: self.revision) {
            key,
            modRevision in
            hasLaterKeys = true
            guard !isFull, skipped < skippedMax, filter.excludes(key: key, revision: modRevision) else { return false }
            skipped += 1
            return true
        } _: { key, value, modRevision in
            guard !isFull else { return false }
            values.append(StoredValue(key: key, value: value, modRevision: modRevision))
            bytes += value.count
            isFull = values.count >= limit || bytes >= Self.pieceBytes || skipped >= skippedMax
            hasLaterKeys = false
            return true
        }
        // A list that reaches its limit has a continue token if any key follows, whether that was skipped or not.
        let more = hasLaterKeys && (isFull || values.count >= self.left)
        return revision.map { ListPage(values: values, revision: $0, more: more) }
    }

    /// Runs a read, and translates errors about its revision into Kubernetes' errors.
    private func reading<Result>(_ body: () async throws -> Result) async throws -> Result {
        do {
            return try await body()
        } catch let error as StoreError where error.code == .compacted {
            guard self.isContinued else {
                throw StatusError.expired("The resourceVersion for the provided list is too old.")
            }
            throw self.inconsistentContinuation
        } catch let error as StoreError where error.code == .futureRevision {
            throw StatusError.timeout("Too large resource version: \(self.revision)", retryAfterSeconds: 1)
        }
    }

    /// The error for a continue token whose revision was compacted. It carries a token that continues at the latest
    /// state.
    private var inconsistentContinuation: StatusError {
        var error = StatusError.expired(
            "The provided continue parameter is too old to display a consistent list result. You can start a new "
                + "list without the continue parameter, or use the continue token in this response to retrieve the "
                + "remainder of the results. Continuing with the provided token results in an inconsistent list - "
                + "objects that were created, modified, or deleted between the time the first chunk was returned and "
                + "now may show up in the list."
        )
        var token = self.token(from: self.start)
        token.revision = ContinueToken.newest
        error.status.metadata.continue = token.text
        return error
    }
}
