internal import ArgumentParser
internal import Core
internal import Kubelet
internal import KubernetesAPI

/// The kubelet flags that keep pods from each other's images and users.
struct KubeletIsolationFlags: ParsableArguments {
    @Option(
        help: """
            Which images on the node a pod needs credentials for: NeverVerify, NeverVerifyPreloadedImages (the \
            default), NeverVerifyAllowlistedImages or AlwaysVerify.
            """
    )
    var imagePullCredentialsVerificationPolicy: String?
    @Option(help: "Preloaded images that NeverVerifyAllowlistedImages exempts, as busybox,example.com/team/*.")
    var preloadedImagesVerificationAllowlist = ""
    @Option(help: "User and group IDs of each pod with a user namespace: a multiple of 65536.")
    var userNamespacesIdsPerPod: Int64 = 65_536

    /// Applies the flags to a configuration that already has its feature gates and its number of pods.
    func apply(to configuration: inout Kubelet.Configuration) throws {
        let ids = self.userNamespacesIdsPerPod
        guard ids > 0, ids.isMultiple(of: 65_536) else {
            throw ValidationError("--user-namespaces-ids-per-pod must be a positive multiple of 65536, not \(ids)")
        }
        guard ids == 65_536 || Int64(UInt32.max) / ids > Int64(configuration.maxPods) else {
            throw ValidationError("--user-namespaces-ids-per-pod \(ids) leaves too few IDs: lower it, or --max-pods")
        }
        configuration.userIDsPerPod = ids
        let flag = "--image-pull-credentials-verification-policy"
        if let name = self.imagePullCredentialsVerificationPolicy {
            guard let policy = ImageVerification(rawValue: name) else {
                let names = ImageVerification.allCases.map(\.rawValue).joined(separator: ", ")
                throw ValidationError("\(flag) must be one of \(names); not \"\(name)\"")
            }
            guard configuration.features.has(.kubeletEnsureSecretPulledImages) else {
                throw ValidationError("\(flag) needs the feature gate KubeletEnsureSecretPulledImages")
            }
            configuration.imageVerification = policy
        }
        let patterns = self.preloadedImagesVerificationAllowlist.split(separator: ",").map(String.init)
        let list = "--preloaded-images-verification-allowlist"
        guard patterns.isEmpty || configuration.imageVerification == .unlisted else {
            throw ValidationError("\(list) needs \(flag)=\(ImageVerification.unlisted.rawValue)")
        }
        for pattern in patterns {
            // A name stays valid with a tag at its end only if it had neither a tag nor a digest.
            let name = pattern.hasSuffix("/*") ? String(pattern.dropLast()) + "any" : pattern
            guard ImageName.problem(with: name + ":tag") == nil else {
                throw ValidationError("\(list) \"\(pattern)\" must be an image without tag or digest, or end in /*")
            }
        }
        configuration.unverifiedImages = patterns
    }
}
