import TestSupport

/// The official Python client, `kubernetes`.
enum PythonKubernetes {
    /// What a program says as the administrator of a server.
    static func output(of program: String, on server: TestServer) async throws -> String {
        var output = ""
        try await Kubectl.run(server) { kubectl in
            output = try await TestProgram(
                TestTools.python,
                ["-c", Self.start + program, kubectl.kubeconfig],
                errors: .merged
            ).run().text
        }
        return output
    }

    private static let start = """
        import os, sys, json, tempfile, time
        # The client copies certificates into temporary files: beside the kubeconfig they go with it.
        tempfile.tempdir = os.path.dirname(sys.argv[1])
        from kubernetes import client, config
        from kubernetes.client.rest import ApiException
        config.load_kube_config(sys.argv[1])
        def say(*parts): print(*parts, flush=True)
        core = client.CoreV1Api()

        """
}
