internal import ArgumentParser
internal import Linux
internal import NodeConfiguration
internal import Reporting
internal import Settings

/// The flags of all settings of a root, for an `@OptionGroup`. The help has a heading for each section.
///
/// The argument parser finds a command's flags by reflection, and fills them in through `Decodable`. So this type
/// shows it one group for each section, and each group one property for each setting. That gives them the help, the
/// completion and the errors of any other flag.
struct SettingFlags<Root: SettingsRoot>: ParsableArguments, CustomReflectable {
    /// The settings that the command line sets.
    private(set) var document = SettingsDocument<Root>()

    private static var groups: [(heading: String, section: any SettingsSection.Type)] {
        Root.schema.headingFlags.map { ($0.heading, $0.section) }
    }

    init() {}

    init(from decoder: any Decoder) throws {
        let container = try decoder.container(keyedBy: FlagKey.self)
        func texts<Section: SettingsSection>(of _: Section.Type, key: FlagKey) throws -> [(String, String)] {
            try container.decode(OptionGroup<SectionFlags<Root, Section>>.self, forKey: key).wrappedValue.texts
        }
        // A component that runs alone is not started again from another directory.
        let directory = Root.isStandalone ? nil : CurrentProcess.directory ?? "/"
        for (heading, section) in Self.groups {
            for (flag, text) in try texts(of: section, key: FlagKey(stringValue: heading)) {
                try self.document.add(flag: flag, text: text, directory: directory)
            }
        }
    }

    var customMirror: Mirror {
        func group<Section: SettingsSection>(of _: Section.Type, title: String) -> Any {
            OptionGroup<SectionFlags<Root, Section>>(title: title)
        }
        var children: [Mirror.Child] = []
        for (heading, section) in Self.groups {
            let value = group(of: section, title: heading)
            children.append((heading, value))
        }
        return Mirror(self, children: children)
    }
}

private struct FlagKey: CodingKey {
    let stringValue: String
    var intValue: Int? { nil }

    init(stringValue: String) { self.stringValue = stringValue }
    init?(intValue: Int) { nil }
}

/// The flags of one section of a root.
struct SectionFlags<Root: SettingsRoot, Section: SettingsSection>: ParsableArguments, CustomReflectable {
    /// The flags that were given, each with its value.
    private(set) var texts: [(flag: String, text: String)] = []

    private static var settings: [SettingDescriptor] {
        Root.schema.flagsBySection[ObjectIdentifier(Section.self)] ?? []
    }

    init() {}

    init(from decoder: any Decoder) throws {
        let container = try decoder.container(keyedBy: FlagKey.self)
        for setting in Self.settings {
            let key = FlagKey(stringValue: setting.key)
            let texts =
                setting.traits.contains(.repeatable)
                ? try container.decode(Option<[String]>.self, forKey: key).wrappedValue
                : try container.decode(Option<String?>.self, forKey: key).wrappedValue.map { [$0] } ?? []
            self.texts += texts.map { (setting.flag, $0) }
        }
    }

    var customMirror: Mirror {
        Mirror(self, children: Self.settings.map { (label: $0.key, value: Self.option(for: $0)) })
    }

    private static func option(for setting: SettingDescriptor) -> Any {
        let names = ([setting.flag] + setting.aliases).map {
            NameSpecification.Element.customLong(String($0.dropFirst(2)))
        }
        let name = NameSpecification(names)
        let help = ArgumentHelp(
            setting.help + (setting.defaultText.map { " (default: \($0))" } ?? ""),
            valueName: setting.traits.contains(.path) ? "path" : setting.form.placeholder,
            visibility: setting.traits.contains(.hidden) ? .hidden : .default
        )
        if setting.traits.contains(.repeatable) { return Option<[String]>(wrappedValue: [], name: name, help: help) }
        // As in Kubernetes' programs, such a flag alone means true.
        if Root.isStandalone, setting.form.isBoolean {
            return Option<String?>(name: name, defaultAsFlag: "true", parsing: .next, help: help)
        }
        return Option<String?>(name: name, help: help)
    }
}

extension SettingForm {
    /// The word that stands for a value in the help.
    fileprivate var placeholder: String {
        switch self {
        case .boolean: "true|false"
        case .integer, .number: "number"
        case .text(let kind):
            kind.split(separator: " such as ").first?.split(separator: " ").last.map(String.init) ?? ""
        case .record: "value"
        case .choice(let words): words.joined(separator: "|")
        case .list(let item): "\(item.placeholder),…"
        case .map(let item, let separator): "key\(separator)\(item.placeholder),…"
        }
    }
}

/// The flags of a node that are not those of a single setting.
private struct OtherNodeFlags: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "Configuration file; by default \(SettingsFile.defaultPath). See `martlet config explain`.",
            valueName: "file"
        )
    )
    var config: String?
    @Flag(help: "Encrypt the pod network between nodes: --network-backend wireguard.") var networkEncryption = false
    @Option(help: ArgumentHelp("A flag of kube-apiserver, such as oidc-client-id=ID.", valueName: "name=value"))
    var kubeApiserverArg: [String] = []
    @Option(
        help: ArgumentHelp(
            "A flag of kube-controller-manager, such as node-monitor-grace-period=20s.",
            valueName: "name=value"
        )
    )
    var kubeControllerManagerArg: [String] = []
    @Option(help: ArgumentHelp("A flag of the kubelet, such as max-pods=200.", valueName: "name=value"))
    var kubeletArg: [String] = []
}

/// The flags that `up`, `init`, `join`, `restore`, `migrate` and `check` have in common.
///
/// It shows the groups of the settings as its own. In a plain debug build, each level of nested groups makes the
/// parser several times slower, since it checks all declarations below each level again.
struct NodeFlags: ParsableArguments, CustomReflectable {
    private static let othersKey = FlagKey(stringValue: "others")

    private var others = OtherNodeFlags()
    private var settings = SettingFlags<NodeSettings>()

    init() {}

    init(from decoder: any Decoder) throws {
        let container = try decoder.container(keyedBy: FlagKey.self)
        self.others = try container.decode(OptionGroup<OtherNodeFlags>.self, forKey: Self.othersKey).wrappedValue
        self.settings = try SettingFlags(from: decoder)
    }

    var customMirror: Mirror {
        let others: Mirror.Child = (Self.othersKey.stringValue, OptionGroup<OtherNodeFlags>())
        return Mirror(self, children: [others] + self.settings.customMirror.children)
    }

    /// The path that `--config` names.
    var config: String? { self.others.config }

    /// The settings that the command line sets.
    var document: NodeDocument {
        var document = self.settings.document
        let passed: [(NodeSettings.Component, [String])] = [
            (.apiServer, self.others.kubeApiserverArg), (.controllerManager, self.others.kubeControllerManagerArg),
            (.kubelet, self.others.kubeletArg),
        ]
        for (component, arguments) in passed {
            for argument in arguments {
                document.add(argument, of: component, directory: CurrentProcess.directory ?? "/")
            }
        }
        if self.others.networkEncryption { document.encryptNetwork() }
        return document
    }

    func validate() throws {
        guard self.config == "" else { return }
        throw BootstrapError(
            .badOption,
            "--config is empty; \(command: .unsetConfig(key: "config")) goes back to the default"
        )
    }

    /// Returns kubeadm's configuration file, if `--config` names one.
    func kubeadmFile(for command: KubeadmConfiguration.Command) throws -> KubeadmConfiguration? {
        try self.config.flatMap { try KubeadmConfiguration.read(Files.absolute($0), for: command) }
    }

    /// Returns the settings from all sources. The flags override those of kubeadm's file.
    func configuration(kubeadm: KubeadmConfiguration? = nil, setsUpAnew: Bool = false) throws -> ClusterConfiguration {
        guard var settings = kubeadm?.settings else {
            let path = self.config.map(Files.absolute)
            return try ClusterConfiguration(commandLine: self.document, filePath: path, setsUpAnew: setsUpAnew)
        }
        settings.merge(self.document)
        return try ClusterConfiguration(commandLine: settings, setsUpAnew: setsUpAnew)
    }
}
