/// The values of `--dry-run`.
package enum DryRun: String, CaseIterable, Sendable {
    case off = "none"
    case client, server
}
