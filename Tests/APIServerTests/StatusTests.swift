import KubernetesAPI
import TestSupport
import Testing
import Transport

/// Every reason that a server names for a failure, from calls that fail for it.
/// `Gone` and `ServerTimeout` are no answers of kube-apiserver's own.
struct StatusTests {
    /// Objects that the calls meet.
    private static let objects = [
        (StatusCases.maps + "?fieldManager=owner", #"{"metadata":{"name":"a"},"data":{"k":"v"}}"#),
        ("/api/v1/namespaces", #"{"metadata":{"name":"going","finalizers":["example.com/wait"]}}"#),
        ("/api/v1/namespaces", #"{"metadata":{"name":"full"}}"#),
        (
            "/api/v1/namespaces/full/resourcequotas",
            #"{"metadata":{"name":"q"},"spec":{"hard":{"count/configmaps":"0"}}}"#
        ),
        ("/api/v1/namespaces/default/serviceaccounts", #"{"metadata":{"name":"default"}}"#),
        ("/api/v1/namespaces/default/services", #"{"metadata":{"name":"s"},"spec":{"ports":[{"port":80}]}}"#),
        ("/api/v1/namespaces/default/endpoints", #"{"metadata":{"name":"s"}}"#),
        (CustomDefinition.path, CustomDefinition.cronTab()),
        (
            "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations",
            #"{"metadata":{"name":"h"},"webhooks":[{"name":"a.example.com","sideEffects":"None","#
                + #""admissionReviewVersions":["v1"],"clientConfig":{"url":"https://127.0.0.1:1/"},"rules":[{"#
                + #""operations":["CREATE"],"apiGroups":[""],"apiVersions":["v1"],"resources":["secrets"]}]}]}"#
        ),
    ]

    private static let merge: HTTPHeaders = ["content-type": "application/merge-patch+json"]

    private func prepare(_ server: TestServer) async throws {
        for (path, body) in Self.objects {
            let made = try await server.send("POST", path, body)
            #expect(made.status == 201, "\(made.text)")
        }
        try await self.prepareBudgets(server)
        #expect(try await server.send("DELETE", "/api/v1/namespaces/going").status == 200)
        let quota = try await server.send(
            "PATCH",
            "/api/v1/namespaces/full/resourcequotas/q/status",
            #"{"status":{"hard":{"count/configmaps":"0"},"used":{"count/configmaps":"0"}}}"#,
            headers: Self.merge
        )
        #expect(quota.status == 200, "\(quota.text)")
        try await eventually { try await server.send("GET", CustomDefinition.tabs).status == 200 }
        let tab = CustomDefinition.object("t", spec: "{}")
        #expect(try await server.send("POST", CustomDefinition.tabs, tab).status == 201)
        try await eventually {
            let secret = #"{"metadata":{"name":"none"}}"#
            return try await server.send("POST", "/api/v1/namespaces/default/secrets?dryRun=All", secret).status == 500
        }
        try await server.store.compact(at: try await server.store.currentRevision())
    }

    /// Two pods that run, each of a budget: one that its controller knows, one that it does not.
    private func prepareBudgets(_ server: TestServer) async throws {
        let budgets = "/apis/policy/v1/namespaces/default/poddisruptionbudgets"
        for (pod, budget) in [("p", "spent"), ("fresh", "fresh")] {
            let made = try await server.send(
                "POST",
                StatusCases.pods,
                #"{"metadata":{"name":"\#(pod)","labels":{"b":"\#(budget)"}},"#
                    + #""spec":{"containers":[{"name":"c","image":"i"}]}}"#
            )
            #expect(made.status == 201, "\(made.text)")
            let ready = #"{"status":{"phase":"Running","conditions":[{"type":"Ready","status":"True"}]}}"#
            let path = StatusCases.pods + "/\(pod)/status"
            #expect(try await server.send("PATCH", path, ready, headers: Self.merge).status == 200)
            let body = #"{"metadata":{"name":"\#(budget)"},"spec":{"minAvailable":2,"selector":{"matchLabels":"#
            #expect(try await server.send("POST", budgets, body + #"{"b":"\#(budget)"}}}}"#).status == 201)
        }
        let known = try await server.send(
            "PATCH",
            budgets + "/spent/status",
            #"{"status":{"observedGeneration":1,"disruptionsAllowed":0,"currentHealthy":2,"desiredHealthy":2,"#
                + #""expectedPods":2}}"#,
            headers: Self.merge
        )
        #expect(known.status == 200, "\(known.text)")
    }

    private static func compact(_ text: String) -> String {
        #expect(text.hasPrefix("{\n  \"kind\": \"Status\",\n  \"apiVersion\": \"v1\",\n  \"metadata\": {},\n"))
        #expect(text.hasSuffix("\n}"))
        // Values may have the same letters as what follows a name.
        let plain = text.replacing(/\n */, with: "").replacing("\": ", with: "\":")
        // Quotes within a text are no ends of names.
        return plain.replacing("\\\":", with: "\\\": ")
    }

    @Test func failuresAreToldAsByKubernetes() async throws {
        try await TestServer.run { server in
            try await self.prepare(server)
            let jane = try TestServer.client(server.port, server.authority, user: "jane")
            let nobody = try TestServer.client(server.port, server.authority, user: nil)
            for call in StatusCases.all {
                let client =
                    switch call.caller {
                    case .admin: server.admin
                    case .jane: jane
                    case .nobody: nobody
                    }
                let answer = try await TestServer.send(
                    client,
                    call.method,
                    call.path,
                    call.body.map { Array($0.utf8) },
                    headers: call.headers
                )
                let revision = try await server.store.currentRevision()
                let expected = call.text.replacing("current: $", with: "current: \(revision)")
                #expect(answer.status == call.code, "\(call.label)")
                // Whoever accepts no plain object gets it indented.
                let text = call.headers.first("accept") != nil ? Self.compact(answer.text) + "\n" : answer.text
                #expect(text == expected + "\n", "\(call.label)")
                #expect(answer.headers.first("content-type") == "application/json", "\(call.label)")
                #expect(answer.headers.first("retry-after") == call.retryAfter, "\(call.label)")
            }
            await jane.shutdown()
            await nobody.shutdown()
        }
    }
}
