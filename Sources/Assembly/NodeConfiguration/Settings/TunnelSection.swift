internal import Settings

/// The tunnels through which the API servers reach the workers that take no incoming connections.
package struct TunnelSection: SettingsSection {
    @Setting(
        "Let the API servers reach this worker through connections that it opens, if they cannot reach it otherwise.",
        flag: "tunnel"
    )
    package var enabled = true
}
