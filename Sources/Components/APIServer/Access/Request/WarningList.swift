internal import Core

/// The warnings of one response, within the limits that kube-apiserver keeps so that clients accept its headers.
///
/// Once they have more than 4,096 characters together, each is cut to 256. Further ones are then taken only until that
/// total is reached again.
struct WarningList: Sendable {
    private static let totalMax = 4096
    private static let cutLength = 256

    /// The texts to send, in the order of their first arrival.
    private(set) var texts: [String] = []
    private var known = TextSet()
    /// The number of Unicode scalars in `texts`.
    private var total = 0
    private var isCutting = false

    mutating func add(_ text: String) {
        guard !text.isEmpty, !self.isCutting || self.total < Self.totalMax, self.known.insert(text).inserted else {
            return
        }
        self.append(self.isCutting ? Self.cut(text) : text)
        guard !self.isCutting, self.total > Self.totalMax else { return }
        self.isCutting = true
        self.total = 0
        for text in exchange(&self.texts, with: []) { self.append(Self.cut(text)) }
    }

    private mutating func append(_ text: String) {
        self.texts.append(text)
        self.total += text.unicodeScalars.count
    }

    private static func cut(_ text: String) -> String { String(text.unicodeScalars.prefix(Self.cutLength)) }
}
