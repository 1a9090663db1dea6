/// A preflight check, by the name that `--ignore-preflight-errors` takes.
package enum PreflightCheck: String, CaseIterable {
    case programs = "FileExisting"
    case hostname = "Hostname"
    case kernel = "SystemVerification"
    case selinux = "SELinux"
    case ports = "Port"
    case diskSpace = "DiskSpace"
    case ranges = "AddressRanges"
    case nameResolution = "NameResolution"
    case virtualIP = "VirtualIP"
    case clock = "Clock"
    case versionSkew = "VersionSkew"
}
