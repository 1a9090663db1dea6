import Core
import Documents
import Foundation
import Testing
import Transport

/// Puts combining, prepending and canonically equivalent characters into every string and map key of the common kinds,
/// and holds our verdicts against those that kube-apiserver 1.36 gave (`Transcripts/README.md`).
struct ForeignTextTests {
    /// A way to change one string of an object.
    private enum Mutation: String, CaseIterable {
        /// A combining mark joins each punctuation mark before it, and the last character.
        case combining
        /// A prepending character joins each punctuation mark behind it, and the first character.
        case prepending
        /// The Kelvin sign, which is canonically equivalent to "K", takes the place of that letter or is added.
        case kelvin
        /// A step upwards whose slashes are both parts of longer grapheme clusters.
        case backstep
        /// The same for the slash of an absolute path.
        case absolute
        /// The list element or map entry twice, with texts that are canonically equivalent.
        case twins

        func apply(to text: String) -> [String] {
            let isMark = { (character: Character) in !character.isLetter && !character.isNumber }
            return switch self {
            case .combining: [text.codePoints.map { isMark($0) ? "\($0)\u{301}" : "\($0)" }.joined() + "\u{301}"]
            case .prepending: ["\u{600}" + text.codePoints.map { isMark($0) ? "\u{600}\($0)" : "\($0)" }.joined()]
            case .kelvin: [text.contains("K") ? text.replacing("K", with: "\u{212A}") : text + "\u{212A}"]
            case .backstep: [text + "\u{600}/../\u{301}b"]
            case .absolute: ["/\u{301}" + text]
            case .twins: [text + "\u{E9}", text + "e\u{301}"]
            }
        }
    }

    /// One changed object, or a changed part of it. Twins stay two values until a list takes both in.
    private struct Variant {
        var place: String
        var values: [JSONValue]
        /// The changed strings, which an accepted object must still hold.
        var texts: [String]
    }

    /// Where both servers refuse the object, but do not list the same fields: only the status code must agree.
    private static let otherCauses = [
        "replicationcontrollers.spec.template.metadata.labels", "deployments.spec.strategy.type",
        "deployments.spec.selector", "deployments.spec.template.metadata.labels key kelvin",
        "configmaps.data key twins", "secrets.data key twins", "nodes.spec.podCIDRs[0] twins",
        "networkpolicies.spec.ingress[0].from[0].ipBlock.except[0] twins",
    ]

    private static let maps = ["labels", "annotations", "matchLabels", "nodeSelector", "data", "parameters"]
    private static let folder = ParityRecording.folder
    private static let verdicts = Self.folder.appending(path: "foreign-text.verdicts")

    @Test func verdictsAreTheOriginals() async throws {
        if var original = try ParityClient.original() {
            let verdicts = try await Self.verdicts(of: &original)
            await original.client.shutdown()
            try Data((verdicts.joined(separator: "\n") + "\n").utf8).write(to: Self.verdicts)
        }
        let recorded = try String(contentsOf: Self.verdicts, encoding: .utf8).split(separator: "\n")
        try await TestServer.run { server in
            var client = try ParityClient(client: server.admin)
            let ours = try await Self.verdicts(of: &client)
            #expect(ours.count == recorded.count)
            for (ours, theirs) in zip(ours, recorded) where ours != theirs {
                let isKnown = Self.otherCauses.contains { ours.hasPrefix($0) }
                if isKnown, ours.prefix(while: { $0 != "," }) == theirs.prefix(while: { $0 != "," }) { continue }
                Issue.record("ours: \(ours)\ntheirs: \(theirs)")
            }
        }
    }

    private static func verdicts(of client: inout ParityClient) async throws -> [String] {
        _ = try await client.answer(to: #"POST /api/v1/namespaces {"metadata":{"name":"text"}}"#)
        let account = #"{"metadata":{"name":"account"},"automountServiceAccountToken":false}"#
        _ = try await client.answer(to: "POST /api/v1/namespaces/text/serviceaccounts \(account)")
        let objects = try YAMLReader.value(Array(Data(contentsOf: Self.folder.appending(path: "foreign-text.yaml"))))
        var verdicts: [String] = []
        for member in try #require(objects.object) {
            let request = "POST \(member.key)?dryRun=All "
            let plain = try await client.answer(to: request + member.value.text)
            try #require(plain["code"] == 201, "\(plain.text)")
            for mutation in Mutation.allCases {
                let resource = String(try #require(member.key.split(separator: "/").last))
                for variant in Self.variants(of: member.value, at: resource, mutation) where variant.values.count == 1 {
                    let answer = try await client.answer(to: request + variant.values[0].text)
                    verdicts.append("\(variant.place) \(mutation): \(Self.verdict(answer, on: variant))")
                }
            }
        }
        return verdicts
    }

    /// The status code with the refused fields, or with the number of the changed strings that came back.
    private static func verdict(_ answer: JSONValue, on variant: Variant) -> String {
        let body = answer["body"] ?? .null
        guard answer["code"] != 201 else {
            return "201, \(variant.texts.count { body.text.contains(JSONValue.string($0).text) }) kept"
        }
        let causes = (body["details"]?["causes"]?.array ?? []).map { cause in
            "\(cause["field"]?.string ?? "") \(cause["reason"]?.string?.trimmingPrefix("FieldValue") ?? "")"
        }
        return ([answer["code"]?.text ?? ""] + TextSet(causes).sorted()).joined(separator: ", ")
    }

    private static func variants(of value: JSONValue, at place: String, _ mutation: Mutation) -> [Variant] {
        switch value {
        case .string(let text):
            let texts = mutation.apply(to: text)
            return [Variant(place: place, values: texts.map(JSONValue.string), texts: texts)]
        case .array(let elements):
            return elements.indices.flatMap { index in
                Self.variants(of: elements[index], at: "\(place)[\(index)]", mutation).map { inner in
                    let list = JSONValue.array(elements[..<index] + inner.values + elements[(index + 1)...])
                    return Variant(place: inner.place, values: [list], texts: inner.texts)
                }
            }
        case .object(let object):
            let isMap = Self.maps.contains { place.hasSuffix(".\($0)") }
            return object.flatMap { member in
                let inside = Self.variants(of: member.value, at: "\(place).\(member.key)", mutation).map { inner in
                    let objects = inner.values.map { Self.replacing(member.key, in: object, by: [(member.key, $0)]) }
                    return Variant(place: inner.place, values: objects, texts: inner.texts)
                }
                guard isMap else { return inside }
                let keys = mutation.apply(to: member.key)
                let renamed = Self.replacing(member.key, in: object, by: keys.map { ($0, member.value) })
                return inside + [Variant(place: "\(place) key", values: [renamed], texts: keys)]
            }
        default: return []
        }
    }

    private static func replacing(_ key: String, in object: JSONObject, by new: [(String, JSONValue)]) -> JSONValue {
        .object(JSONObject(object.flatMap { $0.key == key ? new : [($0.key, $0.value)] }))
    }
}
