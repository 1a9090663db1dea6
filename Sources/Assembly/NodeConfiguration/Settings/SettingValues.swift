package import Core
package import Documents
package import Kubelet
package import KubernetesAPI
package import KubernetesClient
package import Logs
package import Proxy
package import Reporting
package import Runtime
package import Settings
internal import Supervision

// The types of other targets that settings have.

extension LogFormat: SettingValue {}
extension ImageSharing: SettingValue {}
extension ImageVerification: SettingValue {}
extension SwapBehavior: SettingValue {}
extension MemoryReservation: SettingValue {}
extension CgroupDriver: SettingValue {}
extension TopologyPolicy: SettingValue {}
extension TopologyPolicy.Scope: SettingValue {}
extension Kubelet.AccessOptions.Authorization: SettingValue {}
extension PodRouter.Backend: SettingValue {}

extension Quantity: SettingValue {
    package static var form: SettingForm { .text("a quantity such as 500m or 1Gi") }

    package init(json: JSONValue) throws(InvalidSetting) {
        self = try Self.required(try? Quantity(json.string ?? json.text))
        guard self >= .zero else { throw InvalidSetting("must not be negative") }
    }

    package var json: JSONValue { .string(self.description) }
}

extension CPUSet: SettingValue {
    package static var form: SettingForm { .text("a list of CPUs such as 0-1,4") }

    package init(json: JSONValue) throws(InvalidSetting) { self = try Self.required(CPUSet(json.string ?? json.text)) }

    package var json: JSONValue { .string(self.description) }
}

extension ObjectKey: SettingValue {
    package static var form: SettingForm { .text("NAMESPACE/NAME") }

    package init(json: JSONValue) throws(InvalidSetting) {
        let names = (json.string ?? "").split(separator: "/", omittingEmptySubsequences: false).map(String.init)
        let isValid = names.count == 2 && names.allSatisfy { NameRules.dnsSubdomain($0).isEmpty }
        self = try Self.required(isValid ? ObjectKey(namespace: names[0], name: names[1]) : nil)
    }

    package var json: JSONValue { .string("\(self)") }
}

extension AddressPool: SettingValue {
    package static var form: SettingForm { .list(.text("a unicast address, CIDR or range")) }

    package init(json: JSONValue) throws(InvalidSetting) {
        // MetalLB allows spaces around the hyphen of a range.
        let entries = try [String](json: json).map { $0.replacing(" - ", with: "-").trimmed }
        self = try Self.required(AddressPool(entries))
    }

    package var json: JSONValue { Self.form.value(of: self.description) }
}

extension FeatureGates: SettingValue {
    /// The description of the setting, which lists the gates that have an effect.
    package static let help = """
        Feature gates to switch on or off, as in EnvFiles=false. Every gate of Kubernetes is accepted. These \
        have an effect: AllAlpha, AllBeta, \(Feature.allCases.map(\.rawValue).sorted().joined(separator: ", ")).
        """

    package static var form: SettingForm { [String: Bool].form }

    package init(json: JSONValue) throws(InvalidSetting) {
        let choices = try [String: Bool](json: json)
        do throws(ParsingError) {
            try self.init(parsing: choices.flagText)
        } catch {
            throw InvalidSetting("is refused: \(error)")
        }
    }

    package var json: JSONValue { self.choices.json }
}

extension CoreV1.Taint: SettingValue {
    private static let effects = ["NoSchedule", "PreferNoSchedule", "NoExecute"]

    package static var form: SettingForm {
        .record([("key", String.form), ("value", String.form), ("effect", .choice(Self.effects))]) { taint in
            let value = taint["value"]?.string?.nonEmpty.map { "=\($0)" } ?? ""
            return "\(taint["key"]?.string ?? "")\(value):\(taint["effect"]?.string ?? "")"
        }
    }

    /// Decodes a map, or `key=value:effect`.
    package init(json: JSONValue) throws(InvalidSetting) {
        let isMap = json.object?.members.allSatisfy {
            ["key", "value", "effect"].contains($0.key) && $0.value.string != nil
        }
        if isMap == false { throw InvalidSetting("may have only the strings key, value and effect") }
        let text = try Self.required(isMap == true ? Self.form.text(of: json) : json.string)
        let (pair, effect) = text.cut(at: ":")
        let (key, value) = pair.cut(at: "=")
        guard let effect, Self.effects.contains(effect) else {
            if isMap == true {
                throw InvalidSetting("needs one of the effects \(Self.effects.joined(separator: ", "))")
            }
            throw InvalidSetting("must end in one of :\(Self.effects.joined(separator: ", :"))")
        }
        self.init {
            $0.key = key
            $0.value = value ?? ""
            $0.effect = .init(rawValue: effect)
        }
        let problems = NameRules.qualifiedName(self.key) + NameRules.labelValue(self.value)
        guard problems.isEmpty else { throw InvalidSetting("is not a taint: \(problems.joined(separator: "; "))") }
    }

    package var json: JSONValue {
        ["key": .string(self.key), "value": .string(self.value), "effect": .string(self.effect.rawValue)]
    }
}

extension ShutdownPeriod: SettingValue {
    private static let secondsKey = "shutdownGracePeriodSeconds"

    package static var form: SettingForm {
        .record([("priority", .integer), (Self.secondsKey, .integer)]) { period in
            "\((period["priority"] ?? 0).text)=\((period[Self.secondsKey] ?? 0).text)s"
        }
    }

    /// Decodes a map, or `priority=duration`. A part of a second counts as a whole one.
    package init(json: JSONValue) throws(InvalidSetting) {
        let isMap = json.object?.keys.allSatisfy(["priority", Self.secondsKey].contains)
        let (priority, period) = try Self.required(isMap == true ? Self.form.text(of: json) : json.string).cut(at: "=")
        guard let priority = Int32(priority), let duration = try? Duration(flagText: period ?? "") else {
            throw InvalidSetting("must be a priority and a duration, as in 100000=10s")
        }
        let (seconds, rest) = duration.components
        self.init(priority: priority, duration: .seconds(seconds + rest.signum()))
    }

    package var json: JSONValue {
        ["priority": .integer(Int64(self.priority)), Self.secondsKey: .integer(self.duration.components.seconds)]
    }
}

extension AnySetting {
    /// Returns the error for a value that cannot be used.
    package func error(_ problem: SettingPhrase) -> BootstrapError {
        BootstrapError(.badOption, self.problem(problem))
    }
}

extension Setting where Value == String? {
    /// Returns what `parse` makes of the text of the file that the setting names; nil if it names none.
    /// - Throws: `BootstrapError`, which names the setting.
    func read<Content>(_ parse: (String) throws -> Content = { $0 }) throws -> Content? {
        guard let path = self.wrappedValue else { return nil }
        do {
            return try parse(RequiredFile.read(path))
        } catch {
            throw self.error("cannot be used: \("\(error)")")
        }
    }
}

extension SettingProblems {
    /// Runs a check that throws, and adds its error.
    package mutating func add(failureOf check: () throws -> Void) {
        do { try check() } catch { self.add("\(error)") }
    }

    /// Throws a `BootstrapError` that lists the problems, if there are any.
    package func check() throws(BootstrapError) {
        if let message = self.message { throw BootstrapError(.badOption, message) }
    }
}
