// Made by protoc-gen-martlet from store/peer.proto. Do not edit.

/// The types of `martlet.store`.
package enum StorePeer {}

extension StorePeer {
    /// martlet.store.Entry
    package struct Entry: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 573) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var term: UInt64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var index: UInt64 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// 0 command, 1 leadership, 2 membership.
        package var kind: UInt32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var data: [UInt8] {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// martlet.store.VoteRequest
    package struct VoteRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 574) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var lastIndex: UInt64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var lastTerm: UInt64 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// A pre-vote asks whether an election could be won, without starting one.
        package var preVote: Bool {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        /// The leader itself asked for this election.
        package var transfer: Bool {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// martlet.store.VoteResponse
    package struct VoteResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 575) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var granted: Bool {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var preVote: Bool {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// martlet.store.Append
    package struct Append: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 576) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var previousIndex: UInt64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var previousTerm: UInt64 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var entries: [StorePeer.Entry] {
            get { self.underlying[list: 3] }
            set { self.underlying[list: 3] = newValue }
        }
        package var commitIndex: UInt64 {
            get { self.underlying[4] }
            set { self.underlying[4] = newValue }
        }
    }

    /// martlet.store.AppendAccepted
    package struct AppendAccepted: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 577) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var matchIndex: UInt64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// martlet.store.AppendRejected
    package struct AppendRejected: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 578) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var previousIndex: UInt64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var hintIndex: UInt64 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// martlet.store.Heartbeat
    package struct Heartbeat: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 579) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var commitIndex: UInt64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var round: UInt64 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// martlet.store.HeartbeatResponse
    package struct HeartbeatResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 580) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var round: UInt64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// martlet.store.Proposal
    package struct Proposal: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 581) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var data: [[UInt8]] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// martlet.store.ReadRequest
    package struct ReadRequest: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 582) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var id: UInt64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// martlet.store.ReadResponse
    package struct ReadResponse: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 583) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var id: UInt64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        /// Absent: the leader could not confirm that it leads.
        package var index: UInt64 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
    }

    /// martlet.store.Snapshot
    package struct Snapshot: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 584) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var index: UInt64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var term: UInt64 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var membership: [UInt8] {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
    }

    /// martlet.store.TimeoutNow
    package struct TimeoutNow: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 585) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// martlet.store.RaftMessage
    package struct RaftMessage: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 586) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var from: UInt64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var to: UInt64 {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        package var term: UInt64 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var voteRequest: StorePeer.VoteRequest? {
            get { self.underlying[optional: 4] }
            set { self.underlying[optional: 4] = newValue }
        }
        package var voteResponse: StorePeer.VoteResponse? {
            get { self.underlying[optional: 5] }
            set { self.underlying[optional: 5] = newValue }
        }
        package var append: StorePeer.Append? {
            get { self.underlying[optional: 6] }
            set { self.underlying[optional: 6] = newValue }
        }
        package var appendAccepted: StorePeer.AppendAccepted? {
            get { self.underlying[optional: 7] }
            set { self.underlying[optional: 7] = newValue }
        }
        package var appendRejected: StorePeer.AppendRejected? {
            get { self.underlying[optional: 8] }
            set { self.underlying[optional: 8] = newValue }
        }
        package var heartbeat: StorePeer.Heartbeat? {
            get { self.underlying[optional: 9] }
            set { self.underlying[optional: 9] = newValue }
        }
        package var heartbeatResponse: StorePeer.HeartbeatResponse? {
            get { self.underlying[optional: 10] }
            set { self.underlying[optional: 10] = newValue }
        }
        package var proposal: StorePeer.Proposal? {
            get { self.underlying[optional: 11] }
            set { self.underlying[optional: 11] = newValue }
        }
        package var readRequest: StorePeer.ReadRequest? {
            get { self.underlying[optional: 12] }
            set { self.underlying[optional: 12] = newValue }
        }
        package var readResponse: StorePeer.ReadResponse? {
            get { self.underlying[optional: 13] }
            set { self.underlying[optional: 13] = newValue }
        }
        package var snapshot: StorePeer.Snapshot? {
            get { self.underlying[optional: 14] }
            set { self.underlying[optional: 14] = newValue }
        }
        package var timeoutNow: StorePeer.TimeoutNow? {
            get { self.underlying[optional: 15] }
            set { self.underlying[optional: 15] = newValue }
        }
    }

    /// martlet.store.RaftBatch
    package struct RaftBatch: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 587) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var messages: [StorePeer.RaftMessage] {
            get { self.underlying[list: 1] }
            set { self.underlying[list: 1] = newValue }
        }
    }

    /// martlet.store.RaftAnswer
    package struct RaftAnswer: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 588) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// The first chunk announces, the following carry the file, the last seals it.
    ///
    /// martlet.store.SnapshotChunk
    package struct SnapshotChunk: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 589) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var announcement: StorePeer.RaftMessage {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
        package var data: [UInt8] {
            get { self.underlying[2] }
            set { self.underlying[2] = newValue }
        }
        /// CRC-32C of all data; in the last chunk.
        package var checksum: UInt32 {
            get { self.underlying[3] }
            set { self.underlying[3] = newValue }
        }
        package var hasAnnouncement: Bool { self.underlying.has(1) }
    }

    /// martlet.store.SnapshotAnswer
    package struct SnapshotAnswer: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 590) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
    }

    /// martlet.store.LeaseRenewal
    package struct LeaseRenewal: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 591) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        package var id: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// martlet.store.LeaseRemainder
    package struct LeaseRemainder: TypedMessage, FieldValue {
        package static var schema: MessageSchema { MessageSchema(rpcIndex: 592) }
        package var underlying: Message
        package init(underlying: Message) { self.underlying = underlying }
        /// Seconds; 0 when the lease has lapsed or never was.
        package var ttl: Int64 {
            get { self.underlying[1] }
            set { self.underlying[1] = newValue }
        }
    }

    /// The methods of martlet.store.Peer.
    package enum PeerService {
        package static let raft = RPCMethod<StorePeer.RaftBatch, StorePeer.RaftAnswer>(
            service: "martlet.store.Peer", name: "Raft",
            clientStreaming: true, serverStreaming: false)
        package static let snapshot = RPCMethod<StorePeer.SnapshotChunk, StorePeer.SnapshotAnswer>(
            service: "martlet.store.Peer", name: "Snapshot",
            clientStreaming: true, serverStreaming: false)
        package static let members = RPCMethod<Etcd.MemberListRequest, Etcd.MemberListResponse>(
            service: "martlet.store.Peer", name: "Members",
            clientStreaming: false, serverStreaming: false)
        package static let addMember = RPCMethod<Etcd.MemberAddRequest, Etcd.MemberAddResponse>(
            service: "martlet.store.Peer", name: "AddMember",
            clientStreaming: false, serverStreaming: false)
        package static let removeMember = RPCMethod<Etcd.MemberRemoveRequest, Etcd.MemberRemoveResponse>(
            service: "martlet.store.Peer", name: "RemoveMember",
            clientStreaming: false, serverStreaming: false)
        package static let updateMember = RPCMethod<Etcd.MemberUpdateRequest, Etcd.MemberUpdateResponse>(
            service: "martlet.store.Peer", name: "UpdateMember",
            clientStreaming: false, serverStreaming: false)
        package static let promoteMember = RPCMethod<Etcd.MemberPromoteRequest, Etcd.MemberPromoteResponse>(
            service: "martlet.store.Peer", name: "PromoteMember",
            clientStreaming: false, serverStreaming: false)
        package static let renewLease = RPCMethod<StorePeer.LeaseRenewal, StorePeer.LeaseRemainder>(
            service: "martlet.store.Peer", name: "RenewLease",
            clientStreaming: false, serverStreaming: false)
        package static let timeToLive = RPCMethod<Etcd.LeaseTimeToLiveRequest, Etcd.LeaseTimeToLiveResponse>(
            service: "martlet.store.Peer", name: "TimeToLive",
            clientStreaming: false, serverStreaming: false)
    }

}
