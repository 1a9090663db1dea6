internal import ClientSession
internal import Core
internal import KubernetesClient
internal import Linux

/// Opens a page in the user's browser and posts a secret to it. The secret travels in a file that only the user can
/// read, because a URL would show in the list of processes and stay in the browser's history.
struct BrowserLauncher {
    private let directory = "\(CurrentProcess.temporaryDirectory)/mctl-dashboard-\(UInt64.random(in: 0 ... .max))"

    /// - Parameter token: it must need no escaping in HTML.
    func open(_ url: String, token: String) throws {
        let chosen = CurrentProcess.environment("BROWSER")?.parts(":").first?.parts(" ").filter { $0 != "%s" }
        guard
            chosen != nil || ["DISPLAY", "WAYLAND_DISPLAY"].contains(where: { CurrentProcess.environment($0) != nil })
        else { throw CommandError("there is no desktop") }
        let words = chosen ?? ["xdg-open"]
        guard let program = words.first.flatMap(UserProgram.init) else {
            throw CommandError("\(words.first ?? "$BROWSER") is not on the PATH")
        }
        let page = """
            <!doctype html>
            <title>Opening the dashboard</title>
            <form method="post" action="\(url)">
            <input type="hidden" name="token" value="\(token)"><button>Open the dashboard</button>
            </form>
            <script>document.forms[0].submit()</script>

            """
        try Files.makeRestricted(self.directory)
        try Files.write(Array(page.utf8), to: self.directory + "/open.html", mode: 0o600)
        // In a session of its own, the browser survives the Ctrl-C that ends this program.
        let arguments = words.dropFirst() + ["file://\(self.directory)/open.html"]
        _ = try Child(
            path: program.path,
            arguments: Array(arguments),
            environment: CurrentProcess.environment,
            newSession: true
        ).start()
    }

    func remove() { try? Files.removeTree(self.directory) }
}
