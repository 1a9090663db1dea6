import Foundation
import Testing

/// The dashboard in Debian's Chromium. The tests themselves are in `Browser`, and leave their screenshots in the folder
/// that `SCREENSHOTS` names.
struct DashboardTests {
    @Test(.isolatedMachine, .enabled(if: IsolatedMachine.has("chromedriver"), "needs chromedriver: run make test-deps"))
    func everyPageWorksInABrowser() throws {
        let tests = URL(filePath: #filePath).deletingLastPathComponent().path
        let script = ShellScript.text("Dashboard/every-page-works-in-a-browser", variables: ["TESTS": tests])
        KubectlScript.compare(try IsolatedMachine.run(script), ["failures": "", "outcome": "OK"])
    }
}
