import FoundationEssentials
import Testing

@testable import Ingress

struct TableCoderTests {
    @Test func tablesStayPlainJSONWhileTheyChange() throws {
        let writer = TableCoder()
        let reader = TableCoder()
        var table = RoutingTable()
        table.edit(port: 81, isTLS: false) { _ in }
        for (port, path) in [(80, "/a"), (443, "\"rules\":[\n]"), (80, "/b"), (443, "/a")] {
            let rule = RoutingRule(path: .exact(path), choices: [.init(action: .init(target: .status(200)))])
            table.edit(port: port, isTLS: false) { $0.rules.insert(rule, at: 0) }
            table.keyPairs[path] = path
            let bytes = try writer.encode(table)
            #expect(try bytes == TableCoder().encode(table) && bytes.contains(10))
            #expect(try reader.decode(bytes) == table)
            // Earlier releases read and write the table as a whole.
            #expect(try JSONDecoder().decode(RoutingTable.self, from: Data(bytes)) == table)
            #expect(try TableCoder().decode(Array(JSONEncoder().encode(table))) == table)
        }
    }
}
