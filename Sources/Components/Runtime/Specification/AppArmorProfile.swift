internal import Linux

/// The AppArmor profile of a container, on hosts that have it.
enum AppArmorProfile {
    /// The profile's name for the OCI runtime; nil leaves the container unconfined. A profile that is asked for by name
    /// is never silently left out.
    static func make(_ security: CRI.LinuxContainerSecurityContext, isSupported: Bool) throws -> String? {
        guard let name = self.wanted(security), !security.privileged else { return nil }
        guard isSupported else {
            if name == AppArmorDefault.name { return nil }
            throw RuntimeError(.invalidArgument, "AppArmor is not supported by this host")
        }
        return name
    }

    /// Returns the requested profile's name: the default profile if none is specified, and nil for unconfined.
    private static func wanted(_ security: CRI.LinuxContainerSecurityContext) -> String? {
        if security.hasApparmor {
            return switch security.apparmor.profileType {
            case .localhost: self.plain(security.apparmor.localhostRef)
            case .runtimeDefault: AppArmorDefault.name
            default: nil
            }
        }
        switch security.apparmorProfile {
        case "", "runtime/default": return AppArmorDefault.name
        case "unconfined": return nil
        case let name: return self.plain(name)
        }
    }

    private static func plain(_ name: String) -> String {
        name.hasPrefix("localhost/") ? String(name.dropFirst(10)) : name
    }
}
