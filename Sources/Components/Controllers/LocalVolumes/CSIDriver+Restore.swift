package import KubernetesAPI

/// The local driver's object records the cluster's last restore, so that every control plane knows of it.
extension StorageV1.CSIDriver {
    private static let restoredKey = "local.martlet.io/restored-at"

    /// The time of the last restore, in seconds since the epoch; nil if there was none.
    var restoredAt: Int64? { self.metadata.annotations[Self.restoredKey].flatMap { Int64($0) } }

    /// Returns the object with the time of a restore, unless it has a later one.
    /// - Parameter seconds: seconds since the epoch; nil to leave the object as it is.
    package func noting(restoreAt seconds: Int64?) -> StorageV1.CSIDriver {
        guard let seconds, seconds > self.restoredAt ?? .min else { return self }
        var driver = self
        driver.metadata.annotations[Self.restoredKey] = "\(seconds)"
        return driver
    }
}
