import Core
import Documents
import KubernetesClient
import Testing

@testable import ClientSession
@testable import CommandLineTool

/// What `get` prints of the server's answers.
struct ObjectPrinterTests {
    private static let now = Instant(nanosecondsSinceEpoch: 1_700_000_000 * 1_000_000_000)

    private func resource(_ name: String) throws -> ServedResource {
        try ServedResources.builtIn.resource(named: name)
    }

    private let answer: JSONValue = [
        "kind": "Table",
        "columnDefinitions": [
            ["name": "Name", "type": "string", "format": "name", "priority": 0],
            ["name": "Data", "type": "string", "format": "", "priority": 0],
            ["name": "Image", "type": "string", "format": "", "priority": 1],
        ],
        "rows": [
            ["cells": ["a", 1, "x"], "object": ["metadata": ["namespace": "n", "labels": ["b": "2", "a": "1"]]]],
            // Fewer cells than columns, and a cell of two lines.
            ["cells": ["b\nc"], "object": ["metadata": ["namespace": "n"]]],
        ],
    ]

    @Test func printsTheServersTable() throws {
        let table = ObjectTable(self.answer, now: Self.now)
        var printer = ObjectPrinter(format: .table(isWide: false))
        let maps = try self.resource("configmaps")
        #expect(printer.text(table, of: maps) == "NAME   DATA\na      1\nb...   \n")
        var wide = ObjectPrinter(format: .table(isWide: true))
        wide.showsKind = true
        wide.showsNamespace = true
        wide.showsLabels = true
        #expect(
            wide.text(table, of: maps) == """
                NAMESPACE   NAME             DATA   IMAGE   LABELS
                n           configmap/a      1      x       a=1,b=2
                n           configmap/b...                  <none>

                """
        )
    }

    @Test func noCellControlsTheTerminal() throws {
        let answer: JSONValue = [
            "kind": "Table",
            "columnDefinitions": [["name": "Name", "type": "string", "format": "name", "priority": 0]],
            "rows": [["cells": ["a\u{1B}[0m\u{9B}0m"], "object": ["metadata": ["namespace": "n"]]]],
        ]
        var printer = ObjectPrinter(format: .table(isWide: false))
        let maps = try self.resource("configmaps")
        #expect(printer.text(ObjectTable(answer, now: Self.now), of: maps) == "NAME\na^[[0m\\u009b0m\n")
    }

    @Test func aWatchsColumnsGetNoNarrower() throws {
        var table = ObjectTable(self.answer, now: Self.now)
        var printer = ObjectPrinter(format: .table(isWide: false))
        let maps = try self.resource("configmaps")
        table.rows = [ObjectTable.Row(cells: ["a-long-name", 1], object: .null)]
        #expect(printer.text(table, of: maps) == "NAME          DATA\na-long-name   1\n")
        printer.showsHeaders = false
        table.rows = [ObjectTable.Row(cells: ["a", 2], object: .null)]
        #expect(printer.text(table, of: maps) == "a             2\n")
    }

    /// Component statuses once had fewer cells than columns, and that ended the program.
    @Test func printsObjectsOfServersWithoutTables() throws {
        let list: JSONValue = [
            "kind": "ComponentStatusList",
            "items": [
                ["metadata": ["name": "etcd-0", "creationTimestamp": nil]],
                ["metadata": ["name": "b", "creationTimestamp": "2023-11-14T22:12:20Z"]],
            ],
        ]
        var printer = ObjectPrinter(format: .table(isWide: false))
        let text = printer.text(ObjectTable(list, now: Self.now), of: try self.resource("cs"))
        #expect(text == "NAME     AGE\netcd-0   <unknown>\nb        60s\n")
    }

    @Test func leavesOutManagedFieldsAndSaysWhatItemsAre() throws {
        let maps = try self.resource("configmaps")
        let list: JSONValue = [
            "kind": "ConfigMapList", "items": [["metadata": ["name": "a", "managedFields": [["manager": "x"]]]]],
        ]
        var printer = ObjectPrinter(format: .yaml)
        var other = ObjectPrinter(format: .yaml)
        let text = try printer.text(maps.objects(in: list)[0])
        #expect(text == "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n")
        #expect(
            try other.text(list: [])
                == "apiVersion: v1\nitems: []\nkind: List\nmetadata:\n  resourceVersion: \"\"\n"
        )
    }
}
