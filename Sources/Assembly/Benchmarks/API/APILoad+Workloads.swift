extension APILoad {
    /// Measures lists of custom resources or Deployments, as an operator or kubectl asks for them.
    func lists(_ row: APIRow, of workload: APIWorkload, form: APIForm, query: String) async throws -> [Reading] {
        let path = try await self.collection(of: workload, in: "bench")
        try await self.fill(path, count: row.size) { name, client in
            try await self.write(workload, name: name, in: path, client: client)
        }
        return try await self.reads(row, path + query, form: form)
    }

    /// Measures one list of objects that have all changed, so that no earlier answer can be reused.
    func firstList(_ row: APIRow, of workload: APIWorkload, form: APIForm, query: String) async throws -> [Reading] {
        let path = try await self.collection(of: workload, in: "bench-changed")
        let revision = Int.random(in: 0..<1_000_000_000)
        try await Self.spread(over: 20, count: row.size) { number, client in
            try await self.write(workload, name: "changed-\(number)", revision: revision, in: path, client: client)
        }
        // The work that follows the writes is not to be counted.
        try await Task.sleep(for: .milliseconds(200))
        return try await self.measure(row, count: 1) { _ in
            { _ in try await self.target.send("GET", path: path + query, accept: form) }
        }
    }

    /// Measures writes, in a namespace that no row lists.
    func writes(_ row: APIRow, of workload: APIWorkload, _ write: APIRow.Write) async throws -> [Reading] {
        let path = try await self.collection(of: workload, in: "bench-writes")
        return try await self.measure(row, count: write == .new ? self.count(row) : nil) { client in
            let name = self.name(row, client)
            if write != .new { try await self.write(workload, name: name, in: path, client: client) }
            return { step in
                switch write {
                case .new: try await self.write(workload, name: "\(name)-\(step)", in: path, client: client)
                case .change: try await self.write(workload, name: name, revision: step + 1, in: path, client: client)
                case .status:
                    try await self.target.send(
                        "PATCH",
                        path: "\(path)/\(name)/status",
                        body: APIWorkload.statusPatch(revision: step),
                        type: "application/\(workload == .site ? "" : "strategic-")merge-patch+json",
                        accept: .json,
                        client: client
                    )
                }
            }
        }
    }

    /// Returns the path of a collection, once it is served.
    private func collection(of workload: APIWorkload, in namespace: String) async throws -> String {
        let path = workload.collection(in: namespace)
        if workload == .site { try await self.define(path, by: APIWorkload.siteDefinition) }
        return path
    }

    /// Creates a pod, or applies another object on the server's side.
    private func write(_ workload: APIWorkload, name: String, revision: Int = 0, in path: String, client: Int)
        async throws
    {
        let isApplied = workload != .pod
        try await self.target.send(
            isApplied ? "PATCH" : "POST",
            path: (isApplied ? "\(path)/\(name)" : path) + "?fieldManager=bench",
            body: workload.object(name, revision: revision),
            type: isApplied ? "application/apply-patch+yaml" : APIForm.json.rawValue,
            accept: .json,
            client: client
        )
    }
}
