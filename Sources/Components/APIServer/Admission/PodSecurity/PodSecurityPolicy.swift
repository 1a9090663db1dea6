internal import KubernetesAPI

/// A namespace's Pod Security policy: from its labels, falling back to the defaults.
struct PodSecurityPolicy: Hashable, Sendable {
    private typealias Mode = (name: String, level: WritableKeyPath<PodSecurityPolicy, PodSecurityLevel>)

    private static let prefix = "pod-security.kubernetes.io/"
    private static let wrongVersion = #"must be "latest" or "v1.x""#
    private static let wrongLevel =
        "must be one of " + PodSecurityLevel.Name.allCases.map(\.rawValue).joined(separator: ", ")

    var enforce = PodSecurityLevel.privileged
    var audit = PodSecurityLevel.privileged
    var warn = PodSecurityLevel.privileged
    /// The errors of labels that cannot be parsed. An invalid level is enforced as the strictest.
    private(set) var errors: [FieldError] = []

    /// Creates a policy that allows everything.
    init() {}

    init(labels: [String: String], defaults: PodSecurityPolicy) {
        self = defaults
        let enforces = self.read(labels, ("enforce", \.enforce), onError: .restricted)
        self.read(labels, ("audit", \.audit), onError: .privileged)
        self.read(labels, ("warn", \.warn), onError: .privileged)
        // Without a warn label, the enforced level also warns, so that users hear of workloads that violate it.
        guard enforces, labels[Self.prefix + "warn"] == nil, self.enforce.name > self.warn.name else { return }
        self.warn.name = self.enforce.name
        if labels[Self.prefix + "warn-version"] == nil { self.warn.minor = self.enforce.minor }
    }

    /// Reads the member `defaults` of the plugin's configuration.
    init(_ defaults: ConfigurationField) throws {
        let modes: [Mode] = [("enforce", \.enforce), ("audit", \.audit), ("warn", \.warn)]
        for mode in modes {
            if let text = defaults[mode.name].text {
                guard let name = PodSecurityLevel.Name(rawValue: text) else {
                    throw defaults[mode.name].invalid(Self.wrongLevel)
                }
                self[keyPath: mode.level].name = name
            }
            let field = mode.name + "-version"
            guard let text = defaults[field].text, text != "latest" else { continue }
            guard let minor = Self.minor(text) else { throw defaults[field].invalid(Self.wrongVersion) }
            self[keyPath: mode.level].minor = minor
        }
    }

    /// Reads the level and version labels of one mode. Returns true if they name a valid level.
    @discardableResult
    private mutating func read(_ labels: [String: String], _ mode: Mode, onError: PodSecurityLevel.Name) -> Bool {
        let name = Self.prefix + mode.name
        let version = Self.prefix + mode.name + "-version"
        let known = labels[name].flatMap(PodSecurityLevel.Name.init(rawValue:))
        if let text = labels[name] {
            self[keyPath: mode.level].name = known ?? onError
            if known == nil {
                self.errors.append(.invalid(FieldPath("metadata.labels").key(name), text, Self.wrongLevel))
            }
        }
        if let text = labels[version] {
            let minor = Self.minor(text)
            self[keyPath: mode.level].minor = minor
            if minor == nil, text != "latest" {
                self.errors.append(.invalid(FieldPath("metadata.labels").key(version), text, Self.wrongVersion))
            }
        }
        return known != nil
    }

    private static func minor(_ text: String) -> Int? {
        guard text.hasPrefix("v1.") else { return nil }
        let digits = text.dropFirst(3)
        guard !digits.isEmpty, digits.utf8.allSatisfy({ (48...57).contains($0) }) else { return nil }
        return digits == "0" || digits.first != "0" ? Int(digits) : nil
    }
}
