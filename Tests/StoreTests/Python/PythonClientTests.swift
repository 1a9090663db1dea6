import TestSupport
import Testing

/// What a Python program sees of three members of ours and of three of etcd, through PyPI's `etcd3`.
@Suite(
    .enabled(if: MartletProcess.isBuilt, "martlet is not built at \(MartletProcess.path)"),
    .needs(TestTools.etcd)
)
struct PythonClientTests {
    @Test(.needs(TestTools.python))
    func seesTheSameOfBoth() async throws {
        let etcd = try await EtcdCluster()
        var theirs = ""
        try await ensuring(
            { theirs = try await PythonClient.run(Self.program, against: etcd.members[0].endpoint) },
            then: { await etcd.stop() }
        )
        try await StoreCluster(3).running { cluster in
            let ours = try await PythonClient.run(Self.program, against: cluster.members[0].endpoint)
            #expect(ours == theirs)
            let errorText = "etcdserver: authentication failed, invalid user ID or password"
            #expect(ours.hasSuffix("password INVALID_ARGUMENT \(errorText)\n"), "\(ours)")
        }
    }

    private static let program = ##"""
        import sys, threading, tempfile, os
        import etcd3
        from etcd3 import exceptions
        host, port = sys.argv[1].split(":")
        c = etcd3.client(host=host, port=int(port), timeout=10)
        def say(*parts): print(*parts, flush=True)
        c.put("/p/a", "1"); c.put("/p/b", "2")
        v, m = c.get("/p/a"); say("get", v, m.key, m.version)
        say("prefix", sorted((m.key, v) for v, m in c.get_prefix("/p/")))
        say("order", [m.key for v, m in c.get_prefix("/p/", sort_order="descend", sort_target="key")])
        say("absent", c.get("/none"))
        say("new", c.put_if_not_exists("/p/c", "3"), c.put_if_not_exists("/p/c", "4"))
        say("replace", c.replace("/p/a", "1", "one"), c.replace("/p/a", "1", "uno"), c.get("/p/a")[0])
        t = c.transactions
        ok, answers = c.transaction(compare=[t.value("/p/a") == "one", t.version("/p/b") > 0],
            success=[t.put("/p/t", "yes"), t.get("/p/b")], failure=[t.delete("/p/a")])
        say("txn", ok, [(v, m.key) for v, m in answers[1]])
        say("delete", c.delete("/p/t"), c.delete("/p/t"))
        seen = []; done = threading.Event()
        def on(event):
            for e in event.events:
                seen.append((type(e).__name__, e.key, e.value))
            if len(seen) >= 3: done.set()
        w = c.add_watch_prefix_callback("/w/", on)
        c.put("/w/1", "x"); c.put("/w/2", "y"); c.delete("/w/1"); done.wait(10); c.cancel_watch(w); say("watch", seen)
        lease = c.lease(300); c.put("/l", "v", lease=lease)
        say("lease", lease.granted_ttl, [bytes(k) for k in lease.keys], lease.remaining_ttl > 290)
        say("refresh", [r.TTL for r in lease.refresh()])
        lease.revoke(); say("revoked", c.get("/l"))
        with c.lock("mutex", ttl=30) as lock:
            say("lock", lock.is_acquired(), len(list(c.get_prefix("/locks/"))))
        say("unlocked", len(list(c.get_prefix("/locks/"))), c.lock("mutex", ttl=30).acquire(timeout=5))
        say("members", [(len(m.peer_urls), len(m.client_urls)) for m in c.members])
        s = c.status(); say("status", s.version.split(".")[0], s.db_size > 0, s.leader is not None)
        say("hash", c.hash() != 0)
        c.defragment(); say("alarms", list(c.list_alarms()))
        say("alarm", [a.alarm_type for a in c.create_alarm()], [a.alarm_type for a in c.list_alarms()])
        try: c.put("/full", "x")
        except Exception as e: say("full", type(e).__name__)
        c.disarm_alarm(); say("disarmed", list(c.list_alarms()))
        c.compact(c.get("/p/c")[1].mod_revision)
        for i in range(3): c.put("/many", str(i))
        with tempfile.NamedTemporaryFile() as f:
            c.snapshot(f); f.flush(); say("snapshot", os.path.getsize(f.name) > 4096)
        c.delete_prefix("/p/"); say("gone", list(c.get_prefix("/p/")))

        import grpc
        from etcd3 import etcdrpc
        def rpc(stub, name, request): return getattr(stub(c.channel), name)(request, timeout=10)
        A = etcdrpc.AuthStub
        for user in ("root", "u"): rpc(A, "UserAdd", etcdrpc.AuthUserAddRequest(name=user, password="pw"))
        rpc(A, "RoleAdd", etcdrpc.AuthRoleAddRequest(name="root"))
        rpc(A, "UserGrantRole", etcdrpc.AuthUserGrantRoleRequest(user="root", role="root"))
        rpc(A, "AuthEnable", etcdrpc.AuthEnableRequest())
        def token(user, password):
            request = etcdrpc.AuthenticateRequest(name=user, password=password)
            return [("token", rpc(A, "Authenticate", request).token)]
        def get(metadata):
            request = etcdrpc.RangeRequest(key=b"/many")
            try: return etcdrpc.KVStub(c.channel).Range(request, metadata=metadata).kvs[0].value
            except grpc.RpcError as e: return e.code().name, e.details()
        say("root", get(token("root", "pw")))
        say("user", get(token("u", "pw")))
        say("nobody", get(None))
        say("stranger", get([("token", "stranger.1")]))
        try: token("u", "no")
        except grpc.RpcError as e: say("password", e.code().name, e.details())
        """##
}
