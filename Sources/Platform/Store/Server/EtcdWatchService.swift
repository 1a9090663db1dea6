internal import Core
internal import RPC
internal import Synchronization

/// etcdserverpb.Watch on a member: many watches on one stream.
struct EtcdWatchService: Sendable {
    /// The progress notification interval for watches that request it, as in etcd.
    static let progressInterval = Duration.seconds(600)

    let member: StoreMember
    let clock: any WallClock

    func register(on router: GRPCRouter) {
        let requirement = LeaderRequirement(presence: self.member.status.leaderPresence)
        router.registerBidirectional(Etcd.WatchService.watch) { requests, context, responses in
            try await requirement.run(context) {
                try await self.serve(requests, context: context, responses: responses)
            }
        }
    }

    private func serve(
        _ requests: RPCReader<Etcd.WatchRequest>,
        context: RPCContext,
        responses: RPCWriter<Etcd.WatchResponse>
    ) async throws {
        let streams = self.member.status.metrics
        streams.watchStreams.add(1, ordering: .relaxed)
        defer { streams.watchStreams.subtract(1, ordering: .relaxed) }
        let stream = EtcdWatchStream(member: self.member, context: context, responses: responses)
        try await withThrowingTaskGroup(of: Void.self) { group in
            group.addTask {
                while true {
                    try await self.clock.sleep(for: Self.progressInterval)
                    stream.notifyProgress()
                }
            }
            for try await request in requests {
                if let create = request.createRequest {
                    if let run = try await stream.create(create) { group.addTask { try await run() } }
                } else if let cancel = request.cancelRequest {
                    stream.cancel(cancel.watchId)
                } else if request.progressRequest != nil {
                    stream.requestProgress()
                }
            }
            // The client has closed its sending side. As in etcd, its watches go on until it cancels the stream.
        }
    }
}
