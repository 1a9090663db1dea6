internal import Core
internal import Linux
internal import Logging

/// The kubelet's configuration, node, runtime and clock. Every part may use it, so it holds no part.
struct KubeletContext: Sendable {
    let cri: CRIClient
    let configuration: Kubelet.Configuration
    let node: NodeFacts
    let system: any SystemCalls
    let clock: any WallClock
    let logger: Logger
}
