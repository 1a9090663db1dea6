import Foundation
import TestSupport
import Testing

/// Holds the list of metrics in `Sources/Guide.docc/Monitoring.md` against a cluster.
struct MonitoringTests {
    /// The metrics of one page, from a row of the guide: `| component | URL | always | once there is something |`.
    private struct Page {
        var place: String
        var always: [String]
        var sometimes: [String]

        init?(row: Substring) {
            let cells = row.split(separator: "|").map { cell in
                cell.split(separator: "`").enumerated().filter { $0.offset % 2 == 1 }.map { String($0.element) }
            }
            guard cells.count == 4, let place = cells[1].first, place.hasPrefix("http") else { return nil }
            (self.place, self.always, self.sometimes) = (place, cells[2], cells[3])
        }
    }

    /// True if a name is that of the guide, which may end in `*`.
    private static func matches(_ name: String, _ listed: String) -> Bool {
        listed.hasSuffix("*") ? name.hasPrefix(String(listed.dropLast())) : name == listed
    }

    @Test(.isolatedMachine, .long, .needs("/usr/sbin/haproxy")) func everyPageServesWhatTheGuideLists() throws {
        let root = URL(filePath: #filePath).appending(path: "../../..").standardized
        let guide = try String(contentsOf: root.appending(path: "Sources/Guide.docc/Monitoring.md"), encoding: .utf8)
        let pages = guide.split(separator: "\n").compactMap(Page.init)
        try #require(pages.count >= 10)
        let places = pages.map(\.place).joined(separator: " ")
        let output = try IsolatedMachine.run(
            ShellScript.text("Monitoring/every-page-is-scraped", variables: ["places": places])
        )
        for page in pages {
            let served = (output[page.place] ?? "").split(whereSeparator: \.isWhitespace).map { String($0) }
            let known = page.always + page.sometimes + ["process_*", "kubernetes_build_info"]
            let missing = page.always.filter { listed in !served.contains { Self.matches($0, listed) } }
            let unlisted = served.filter { name in !known.contains { Self.matches(name, $0) } }
            #expect(missing.isEmpty && unlisted.isEmpty, "\(page.place) lacks \(missing), and has \(unlisted)")
        }
        let answers = "ok\nforbidden: User \"system:anonymous\" cannot get path \"/metrics\"\nUnauthorized\n403\n"
        KubectlScript.compare(output, ["access": answers + answers + "404 page not found"])
    }
}
