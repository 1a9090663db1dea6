import Documents
import Foundation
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

    /// The body without the compression that it came in.
    func unpacked() throws -> [UInt8] {
        let path = FileManager.default.temporaryDirectory.appendingPathComponent("gzip-\(UUID().uuidString)").path
        defer { try? FileManager.default.removeItem(atPath: path) }
        try Data(self.bytes).write(to: URL(filePath: path))
        let process = Process()
        process.executableURL = URL(filePath: "/bin/zcat")
        process.arguments = ["-f", path]
        let pipe = Pipe()
        process.standardOutput = pipe
        try process.run()
        defer { process.waitUntilExit() }
        return Array(try pipe.fileHandleForReading.readToEnd() ?? Data())
    }
}
