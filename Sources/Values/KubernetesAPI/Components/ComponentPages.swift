/// A component's `/statusz` (KEP-4827) and `/flagz` (KEP-4828), as text or as objects of `config.k8s.io`.
package struct ComponentPages: Sendable {
    /// The answer to a request.
    package struct Page: Hashable, Sendable {
        /// The HTTP status code.
        package var status = 200
        /// The media type of `text`.
        package var contentType: String
        /// The body.
        package var text: String
        /// Further header fields, by their lowercase names.
        package var fields: [String: String] = [:]
    }

    /// The paths of the pages.
    package static let paths = ["/flagz", "/statusz"]

    private static let group = "config.k8s.io"
    private static let structuredTypes = ["application/json", "application/yaml"]
    private static let warning =
        "Warning: This endpoint is not meant to be machine parseable, has no formatting compatibility guarantees and "
        + "is for debugging purposes only."

    private let name: String
    private let listedPaths: [String]
    private let flags: [String: String]
    private let clock: any WallClock
    private let start: Instant

    /// Makes the pages of a component that starts now.
    /// - Parameters:
    ///   - name: the component's name in Kubernetes, such as `kube-scheduler`.
    ///   - paths: its other paths for diagnosis, such as `/metrics`.
    package init(name: String, paths: [String], flags: ProcessFlags = .current, clock: any WallClock) {
        self.name = name
        self.listedPaths = (paths + ["/flagz"]).sorted()
        self.flags = flags.values
        self.clock = clock
        self.start = clock.now()
    }

    /// Returns a page in the form that the request's `Accept` header asks for; nil for any other path.
    package func page(at path: String, accept: String?) -> Page? {
        guard Self.paths.contains(path) else { return nil }
        let title = path.dropFirst()
        let isStatus = path == "/statusz"
        let kind = isStatus ? "Statusz" : "Flagz"
        for range in MediaRange.list(accept?.nonEmpty ?? "*/*") {
            if range.parameters["g"] == Self.group, range.parameters["as"] == kind,
                let version = range.parameters["v"], ["v1alpha1", "v1beta1"].contains(version),
                let type = Self.structuredTypes.first(where: range.matches)
            {
                var object: JSONObject = [
                    "kind": .string(kind), "apiVersion": .string("\(Self.group)/\(version)"),
                    "metadata": ["name": .string(self.name)],
                ]
                for member in isStatus ? self.statusMembers : self.flagMembers { object[member.key] = member.value }
                let value = JSONValue.object(object)
                let text = type == "application/json" ? value.text + "\n" : YAMLWriter.text(value)
                let warning =
                    "299 - \"This version of the \(title) endpoint is deprecated. Please use a newer version.\""
                return Page(contentType: type, text: text, fields: version == "v1alpha1" ? ["warning": warning] : [:])
            }
            guard range.matches("text/plain") else { continue }
            let lines = ["", "\(self.name) \(title)", Self.warning] + (isStatus ? self.statusLines : self.flagLines)
            return Page(contentType: "text/plain; charset=utf-8", text: lines.joined(separator: "\n") + "\n")
        }
        let error = StatusError.notAcceptable(accepted: Self.structuredTypes + ["text/plain"])
        let text = String(decoding: error.status.json(), as: UTF8.self) + "\n"
        return Page(status: error.code, contentType: "application/json", text: text)
    }

    private var uptimeSeconds: Int64 { max(0, self.clock.now().secondsSinceEpoch - self.start.secondsSinceEpoch) }
    private var startText: String { TimeText.encode(seconds: self.start.secondsSinceEpoch) }
    private var binaryVersion: String { String(ProductVersion.kubernetes.dropFirst()) }
    private var emulationVersion: String { self.binaryVersion.split(separator: ".").prefix(2).joined(separator: ".") }

    private var statusMembers: JSONObject {
        [
            "startTime": .string(self.startText), "uptimeSeconds": .integer(self.uptimeSeconds), "goVersion": "",
            "binaryVersion": .string(self.binaryVersion), "emulationVersion": .string(self.emulationVersion),
            "paths": .array(self.listedPaths.map(JSONValue.string)),
        ]
    }

    private var statusLines: [String] {
        func padded(_ number: Int64) -> String { number < 10 ? "0\(number)" : "\(number)" }
        let seconds = self.uptimeSeconds
        return [
            "", "Started: \(self.startText)",
            "Up: \(seconds / 3600) hr \(padded(seconds / 60 % 60)) min \(padded(seconds % 60)) sec",
            "Binary version: \(self.binaryVersion)", "Emulation version: \(self.emulationVersion)",
            "Paths: \(self.listedPaths.joined(separator: " "))",
        ]
    }

    private var flagMembers: JSONObject {
        self.flags.isEmpty ? [:] : ["flags": .object(JSONObject(byKey: self.flags.mapValues(JSONValue.string)))]
    }

    private var flagLines: [String] { self.flags.sorted { $0.key < $1.key }.map { "\($0.key)=\($0.value)" } }
}
