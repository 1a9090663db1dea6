internal import Settings

/// Lets the cluster's own traffic through the firewalls that other programs keep on the machine.
package struct FirewallSection: SettingsSection {
    @Setting(
        "Let the cluster's own traffic through the machine's firewalls, such as ufw.",
        key: "networking.manageFirewall",
        flag: "manage-firewall"
    )
    package var enabled = true
}
