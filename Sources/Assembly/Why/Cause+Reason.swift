extension Cause {
    /// The kind of a cause, by which programs can tell causes apart.
    enum Reason: String {
        // Any kind
        case deleted, finalizer, inUse, notObserved, notReady, terminating, unknown, unwell, warned

        // Nodes
        case cordoned, diskPressure, memoryPressure, networkUnavailable, nodeNotReady, tainted
        case pidPressure = "PIDPressure"

        // Workloads
        case atMaximum, blocksEvictions, jobFailed, jobStillRuns, neverDue, noPods, partitioned, paused, podOutdated
        case podSecurity, podsNotReady, podsRefused, quotaExceeded, quotaNeedsResources, requestMissing, scaledToZero
        case serviceAccountMissing, targetMissing, unsteady, updatesOnDelete, webhookFails, webhookServiceMissing

        // Scheduling and devices
        case deviceClassMissing, deviceSetupFails, deviceUnhealthy, noDevices, noFreeDevices, noMatchingNode, noRoom
        case notScheduled, resizeDeferred, resizeFails, resizeInfeasible, resourceMissing, schedulerBypassed
        case schedulingGated, unschedulable

        // Images
        case imageNotPulled, imageNotTrusted, loginMissing, loginRefused, pullPolicyAlways, registryLimits
        case registryNotTrusted, registryUnreachable, volumeImageNotPulled

        // Containers
        case cannotStart, configMapMissing, crashes, finishes, initContainerRuns, keyMissing, livenessProbeFails
        case logsErrors, podEnded, postStartHookFails, readinessGated, readinessProbeFails, restartRule, secretMissing
        case setupFails, sidecarRuns, starting, startupProbeFails
        case oomKilled = "OOMKilled"

        // Volumes
        case claimMissing, noSuitableVolume, notProvisioned, storageClassMissing, volumeMissing, volumeNodeDown
        case volumeNodeMissing

        // The network
        case annotationRefused, backendUnwell, endpointPortMissing, gatewayClassMissing, gatewayMissing
        case ingressClassMissing, listensOnLoopback, nameUnknown, noAddress, noClusterDNS, noEndpoints, noReadyPods
        case nobodyListens, policyDenies, refused, selectorMatchesNothing, selectorTooWide, serviceMissing
        case servicePortMissing, wrongTargetPort
        case dnsBlocked = "DNSBlocked"

        /// The word in the JSON output, such as `SelectorMatchesNothing`.
        var name: String { self.rawValue.prefix(1).uppercased() + self.rawValue.dropFirst() }

        /// True if a container's program is to blame, or something that it reads.
        var isFailureOfProgram: Bool {
            [
                .crashes, .finishes, .livenessProbeFails, .readinessProbeFails, .startupProbeFails, .postStartHookFails,
                .initContainerRuns, .nobodyListens, .listensOnLoopback,
            ].contains(self)
        }

        /// Parts of the names of the fields whose change can bring it about.
        var suspectFields: [String] {
            switch self {
            case .cannotStart, .setupFails, .podSecurity, .podsRefused: ["template.spec"]
            case .secretMissing, .configMapMissing, .keyMissing, .claimMissing: ["env", "volumes", "Secrets", "tls"]
            case .imageNotPulled, .pullPolicyAlways, .loginMissing, .loginRefused: ["image"]
            case .registryNotTrusted, .registryUnreachable: ["image"]
            case .noRoom, .quotaExceeded: ["resources", "replicas"]
            case .oomKilled: ["resources", "image", "env", "args", "command"]
            case .noMatchingNode, .unschedulable: ["nodeSelector", "affinity", "tolerations", "topologySpread"]
            case .serviceAccountMissing: ["serviceAccount"]
            case .selectorMatchesNothing, .selectorTooWide: ["selector"]
            case .wrongTargetPort: ["ports"]
            case .serviceMissing, .servicePortMissing: ["rules", "defaultBackend"]
            case .ingressClassMissing: ["ingressClassName"]
            case .cordoned: ["unschedulable"]
            case .tainted: ["taints"]
            case .paused: ["paused"]
            case .scaledToZero: ["replicas"]
            case .targetMissing: ["scaleTargetRef"]
            default: self.isFailureOfProgram ? ["template.spec"] : []
            }
        }
    }
}
