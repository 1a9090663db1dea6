import Documents

@testable import APIServer

extension OpenAPIDocument {
    /// A member of the document as a client reads it.
    subscript(name: String) -> JSONValue? {
        var text: [UInt8] = []
        self.writeJSON { text += $0 }
        return (try? JSONParser.parse(text))?[name]
    }
}
