import Foundation
import TestPaths
import TestSupport
import Testing

/// `top` of the real kubectl, and of mctl, which prints the same.
struct TopTests {
    /// Commands, each with what it prints but for the spaces at the ends of lines.
    private static let session = """
        $ top nodes
        NAME   CPU(cores)   CPU(%)      MEMORY(bytes)   MEMORY(%)
        n      1000m        25%         2048Mi          25%
        dead   <unknown>    <unknown>   <unknown>       <unknown>
        $ top node n --show-capacity
        NAME   CPU(cores)   CPU(%)   MEMORY(bytes)   MEMORY(%)
        n      1000m        20%      2048Mi          20%
        $ top no -l old!=yes --no-headers --sort-by=memory
        n     1000m   25%   2048Mi   25%
        $ top pods
        NAME   CPU(cores)   MEMORY(bytes)
        idle   1m           90Mi
        web    300m         80Mi
        $ top pods -A
        NAMESPACE   NAME   CPU(cores)   MEMORY(bytes)
        default     idle   1m           90Mi
        default     web    300m         80Mi
        team        db     500m         300Mi
        $ top pod web --containers
        POD   NAME   CPU(cores)   MEMORY(bytes)
        web   app    250m         64Mi
        web   side   50m          16Mi
        $ top po --sort-by=cpu --no-headers
        web    300m   80Mi
        idle   1m     90Mi
        $ top pods -A --containers --sort-by=memory --sum
        NAMESPACE   POD    NAME    CPU(cores)   MEMORY(bytes)
        team        db     db      500m         300Mi
        default     idle   sleep   1m           90Mi
        default     web    app     250m         64Mi
        default     web    side    50m          16Mi
                                   ________     ________
                                   801m         470Mi
        $ top pods -l app=db -n team
        NAME   CPU(cores)   MEMORY(bytes)
        db     500m         300Mi
        $ top pods --field-selector=metadata.name=idle
        NAME   CPU(cores)   MEMORY(bytes)
        idle   1m           90Mi
        $ top pods -n kube-system
        No resources found in kube-system namespace.
        $ top pods -l app=new
        error: metrics not available yet
        $ top pod new
        Error from server (NotFound): pods.metrics.k8s.io "default/new" not found
        $ top pod none
        Error from server (NotFound): pods "none" not found
        $ top node dead
        Error from server (NotFound): nodes.metrics.k8s.io "dead" not found
        $ top nodes -l old=yes
        error: metrics not available yet
        $ top pods --sort-by=x
        error: --sort-by accepts only cpu or memory
        $ top pod web -l a=b
        error: only one of NAME or selector can be provided
        $ top node n -l a=b
        error: only one of NAME or --selector can be provided
        $ top node a b
        error: node [NAME | -l label]
        See 'kubectl top node -h' for help and examples
        $ top pod -l !!
        error: unable to parse requirement: found '!', expected: identifier
        """

    private static let mctl = Repository.program("mctl")

    @Test(.needs(TestTools.kubectl))
    func printsWhatIsUsed() async throws {
        try await FakeKubelet.run { server in
            try await FakeUsage.fill(server)
            try await Kubectl.run(server) { kubectl in
                for command in Self.session.split(separator: "$ ") {
                    let lines = command.split(separator: "\n").map(String.init)
                    let printed = try await kubectl(lines[0])
                    let trimmed = printed.split(separator: "\n").map { String($0.replacing(/[ ]+$/, with: "")) }
                    #expect(trimmed == Array(lines.dropFirst()), "\(lines[0]):\n\(printed)")
                    let arguments = lines[0].split(separator: " ").map(String.init)
                    let own = try await TestProgram(
                        Self.mctl,
                        arguments + ["--kubeconfig", kubectl.kubeconfig],
                        errors: .merged
                    ).run().text
                    #expect(own == printed.replacing("kubectl", with: "mctl"), "mctl \(lines[0])")
                }
            }
        }
    }
}
