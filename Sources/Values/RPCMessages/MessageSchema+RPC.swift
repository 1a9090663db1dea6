internal import CRPCMessages

extension MessageSchema {
    /// Every message of the RPC protocols: CRI, CSI, etcd, containerd and the kubelet's plugins.
    package static var allOfRPC: [MessageSchema] {
        (0..<Int(martlet_rpc_message_count())).map(MessageSchema.init(rpcIndex:))
    }

    /// This is not inlined, so that generated code holds no copies of it.
    @inline(never) init(rpcIndex: Int) {
        precondition(
            rpcIndex < Int(martlet_rpc_message_count()),
            "generated views and schema table must be of one make"
        )
        self.init(row: martlet_rpc_message_at(UInt32(rpcIndex)))
    }
}
