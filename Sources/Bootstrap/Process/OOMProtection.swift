internal import Linux

/// Lowers `oom_score_adj`, so that the OOM killer takes pods before the components that run them.
enum OOMProtection {
    /// As Kubernetes' kubelet and kube-proxy give themselves (`--oom-score-adj`). Containers have scores of their own.
    private static let score = "-999"

    /// Takes effect for this process, and for what it starts. Where the kernel does not allow it, all stays as it is.
    static func apply() {
        try? Files.write(Array(Self.score.utf8), to: "/proc/self/oom_score_adj")
    }
}
