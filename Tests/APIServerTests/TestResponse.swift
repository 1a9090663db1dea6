import Documents
import TestSupport
import Transport

/// An answer with its whole body.
struct TestResponse {
    var status: Int
    var headers: HTTPHeaders
    var bytes: [UInt8]

    var text: String { String(decoding: self.bytes, as: UTF8.self) }
    var json: JSONValue { (try? JSONParser.parse(self.bytes)) ?? .null }

    /// The value at a path of members and list places: "spec.containers.0.name".
    subscript(path: String) -> JSONValue? {
        var value: JSONValue? = self.json
        for step in path.split(separator: ".") {
            if let index = Int(step) {
                value = value?.array.flatMap { $0.indices.contains(index) ? $0[index] : nil }
            } else {
                value = value?[String(step)]
            }
        }
        return value
    }

    /// Manager, operation, subresource and fields of each entry.
    var managedFields: [String] {
        (self["metadata.managedFields"]?.array ?? []).map { entry in
            ["manager", "operation", "subresource"].compactMap { entry[$0]?.string }.joined(separator: " ") + " "
                + (entry["fieldsV1"]?.text ?? "")
        }
    }

    /// The body without the compression that it came in.
    func unpacked() throws -> [UInt8] {
        try TestProgram("/bin/zcat", ["-f"], errors: .inherited).runBlocking(input: self.bytes).bytes
    }
}
