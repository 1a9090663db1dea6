import Documents
import KubernetesAPI
import TestSupport
import Testing
import Transport

/// What each role of a new cluster gives, asked by those who hold it.
struct RoleEdgeTests {
    private static let reviews = "/apis/authorization.k8s.io/v1"
    private static let unauthenticated = "system:unauthenticated"

    private struct Question {
        var isAllowed: Bool
        var verb: String
        var attributes: String

        /// Reads `+verb:group/resource/subresource@namespace=name` or `-verb:/path`.
        init(_ word: Substring) {
            self.isAllowed = word.hasPrefix("+")
            let parts = word.dropFirst().split(separator: ":", maxSplits: 1)
            self.verb = String(parts[0])
            guard !parts[1].hasPrefix("/") else {
                self.attributes = #""nonResourceAttributes":{"verb":"\#(self.verb)","path":"\#(parts[1])"}"#
                return
            }
            let named = parts[1].split(separator: "=", maxSplits: 1)
            let placed = named[0].split(separator: "@")
            let path = placed[0].split(separator: "/", maxSplits: 2)
            self.attributes =
                #""resourceAttributes":{"verb":"\#(self.verb)","group":"\#(path[0] == "core" ? "" : path[0])","#
                + #""resource":"\#(path[1])","subresource":"\#(path.count > 2 ? path[2] : "")","#
                + #""namespace":"\#(placed.count > 1 ? placed[1] : "")","name":"\#(named.count > 1 ? named[1] : "")"}"#
        }
    }

    private static let subjects: [(subject: Substring, words: [Substring])] = {
        var subjects: [(Substring, [Substring])] = []
        for line in RoleEdges.table.split(separator: "\n") {
            let words = line.split(separator: " ")
            if line.hasPrefix(" ") {
                subjects[subjects.count - 1].1 += words
            } else {
                subjects.append((words[0], Array(words.dropFirst())))
            }
        }
        return subjects
    }()

    /// Whom the name of a line stands for; a holder of a role is bound to it first.
    private func headers(_ subject: Substring, _ server: TestServer) async throws -> HTTPHeaders {
        let parts = subject.split(separator: "=", maxSplits: 1).map(String.init)
        switch parts[0] {
        case "account": return ["impersonate-user": "system:serviceaccount:kube-system:\(parts[1])"]
        case "user": return ["impersonate-user": parts[1]]
        case "group": return ["impersonate-user": "someone", "impersonate-group": parts[1]]
        default:
            let body = """
                {"metadata":{"name":"holder:\(parts[1])"},"roleRef":{"apiGroup":"rbac.authorization.k8s.io",
                "kind":"ClusterRole","name":"\(parts[1])"},"subjects":[{"kind":"User",
                "apiGroup":"rbac.authorization.k8s.io","name":"holder:\(parts[1])"}]}
                """
            let bound = try await server.send(
                "POST",
                "/apis/rbac.authorization.k8s.io/v1/clusterrolebindings",
                body
            )
            #expect(bound.status == 201, "\(bound.text)")
            return ["impersonate-user": "holder:\(parts[1])"]
        }
    }

    private func ask(
        _ question: Question,
        _ subject: Substring,
        _ headers: HTTPHeaders,
        _ server: TestServer
    ) async throws -> TestResponse {
        // Strangers may not even ask: it is asked about them.
        if subject.hasSuffix(Self.unauthenticated) {
            let spec = #"{"spec":{"user":"system:anonymous","groups":["\#(Self.unauthenticated)"],"#
            return try await server.send(
                "POST",
                "\(Self.reviews)/subjectaccessreviews",
                spec + question.attributes + "}}"
            )
        }
        return try await server.send(
            "POST",
            "\(Self.reviews)/selfsubjectaccessreviews",
            #"{"spec":{\#(question.attributes)}}"#,
            headers: headers
        )
    }

    @Test func everyRoleEndsWhereItEndsInKubernetes() async throws {
        try await TestServer.run { server in
            var holders: [(subject: Substring, words: [Substring], headers: HTTPHeaders)] = []
            for (subject, words) in Self.subjects {
                holders.append((subject, words, try await self.headers(subject, server)))
            }
            // The last binding is the last to be known to the authorizer.
            try await eventually {
                let known = holders.last { $0.subject.hasPrefix("role=") }
                guard let known, let word = known.words.first(where: { $0.hasPrefix("+") }) else { return false }
                let answer = try await self.ask(Question(word), known.subject, known.headers, server)
                return answer["status.allowed"] == true
            }
            var count = 0
            for (subject, words, headers) in holders {
                for word in words {
                    let question = Question(word)
                    let answer = try await self.ask(question, subject, headers, server)
                    #expect(answer.status == 201, "\(answer.text)")
                    #expect((answer["status.allowed"] == true) == question.isAllowed, "\(subject) \(word)")
                    count += 1
                }
            }
            #expect(count >= 200)
        }
    }
}
