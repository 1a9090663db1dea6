extension Finding {
    /// The kind of a finding. Scripts depend on these names, which the guide's page on recovery lists.
    package enum Kind: String, Codable, CaseIterable, Sendable {
        // The machine
        case machineOff, preflight, diskFull, diskReadOnly, diskHung, diskSlow, diskMissing, diskStale, clockWrong
        case addressLost, stateDamaged
        case cgroupMissing, sysctlOff, firewall, conntrackFull, mtu, rangeCollision, hostPathConflict, portUnpublished

        // The node
        case stopped, startRefused, componentUnhealthy, crashed, apiUnavailable, policyUnenforced
        case certificateExpiring, credentialsInvalid, nodeDeleted, servingCertificateMissing, upgradeUnfinished
        case operationRunning, operationUnfinished, loopStuck, settingUnusable

        // The store
        case storeMissing, storeDamaged, storeFull, storeSuperseded, memberSilent, memberRemoved, quorumLost
        case etcdUnhealthy

        // Backups
        case backupOverdue, backupFailed, backupIncomplete, backupCommandFailed

        // The cluster
        case nodeNotReady, nodeUnreachable, nodePressure, podStuck, manifest, imageImport, ingress
        case webhookDown, apiServiceDown

        // Local volumes
        case volumeMissing, volumeOutdated, volumeWaiting, volumeStray, volumeDeleting

        // Checks
        case podNetwork, checkFailed

        /// A finding of another version, whose kind this one does not know.
        case other
    }
}
