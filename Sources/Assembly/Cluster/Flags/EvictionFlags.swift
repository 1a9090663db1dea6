internal import ArgumentParser
internal import Core
internal import Kubelet

/// The kubelet flags for eviction and image garbage collection.
struct EvictionFlags: ParsableArguments {
    @Option(help: "Hard eviction thresholds, which act at once, as memory.available<100Mi,nodefs.available<10%.")
    var evictionHard: String?
    @Option(help: "Keep the default hard thresholds of the signals that --eviction-hard leaves out: true or false.")
    var mergeDefaultEvictionSettings = false
    @Option(help: "Soft eviction thresholds, which act after a grace period, as memory.available<300Mi.")
    var evictionSoft = ""
    @Option(help: "Grace period of each soft eviction threshold, as memory.available=1m30s.")
    var evictionSoftGracePeriod = ""
    @Option(help: "Amount to reclaim beyond an eviction threshold once it is met, as memory.available=50Mi.")
    var evictionMinimumReclaim = ""
    @Option(help: "Time a node keeps a pressure condition after the pressure ends.")
    var evictionPressureTransitionPeriod = "5m0s"
    @Option(help: "Cap on a pod's termination grace period in a soft eviction, in seconds.")
    var evictionMaxPodGracePeriod: Int64 = 0
    @Option(
        help: "Disk usage, in percent, at which unused images are removed; by default 85, with at most 30 GiB free."
    )
    var imageGcHighThreshold: Int?
    @Option(
        help: "Disk usage, in percent, at which the removal of images stops; by default 80, with at most 40 GiB free."
    )
    var imageGcLowThreshold: Int?
    @Option(help: "Age below which unused images are exempt from garbage collection.") var minimumImageTtlDuration =
        "2m0s"
    @Option(help: "Time without use after which an image is removed even if the disk has room; 0s for never.")
    var imageMaximumGcAge = "0s"

    func apply(to configuration: inout Kubelet.Configuration) throws {
        if self.evictionHard != nil || !self.evictionSoft.isEmpty {
            configuration.evictionThresholds = try EvictionThreshold.parse(
                hard: self.evictionHard ?? "",
                soft: self.evictionSoft,
                softGrace: self.evictionSoftGracePeriod,
                minReclaim: self.evictionMinimumReclaim
            )
            if self.evictionHard == nil || self.mergeDefaultEvictionSettings {
                configuration.evictionThresholds = EvictionThreshold.addingDefaults(
                    to: configuration.evictionThresholds
                )
            }
        }
        configuration.evictionPressureTransitionPeriod = try Self.duration(
            self.evictionPressureTransitionPeriod,
            flag: "--eviction-pressure-transition-period"
        )
        configuration.evictionMaxPodGraceSeconds = self.evictionMaxPodGracePeriod
        let high = self.imageGcHighThreshold ?? 85
        let low = self.imageGcLowThreshold ?? 80
        // Given percentages are of the whole disk. Images must also go before pods do, at thresholds that were given.
        let hasDiskThreshold = ((self.evictionHard ?? "") + self.evictionSoft).contains("fs.available")
        if hasDiskThreshold || (self.imageGcHighThreshold ?? self.imageGcLowThreshold) != nil {
            configuration.imageCapacityMax = nil
        }
        guard (0...100).contains(high), (0..<max(high, 1)).contains(low) else {
            throw ValidationError(
                "--image-gc-low-threshold \(low) must be below --image-gc-high-threshold \(high), both from 0 to 100"
            )
        }
        configuration.imageHighThresholdPercent = high
        configuration.imageLowThresholdPercent = low
        configuration.imageAgeMin = try Self.duration(
            self.minimumImageTtlDuration,
            flag: "--minimum-image-ttl-duration"
        )
        let ageMax = try Self.duration(self.imageMaximumGcAge, flag: "--image-maximum-gc-age")
        guard ageMax == .zero || ageMax > configuration.imageAgeMin else {
            throw ValidationError(
                "--image-maximum-gc-age \(self.imageMaximumGcAge) must be greater than "
                    + "--minimum-image-ttl-duration \(self.minimumImageTtlDuration)"
            )
        }
        configuration.imageAgeMax = ageMax == .zero ? nil : ageMax
    }

    private static func duration(_ text: String, flag: String) throws -> Duration {
        guard let nanoseconds = DurationText.decode(text), nanoseconds >= 0 else {
            throw ValidationError("\(flag) \"\(text)\" must be a duration like 1m30s")
        }
        return .nanoseconds(nanoseconds)
    }
}
