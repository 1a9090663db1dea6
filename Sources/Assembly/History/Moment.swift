internal import APIRules
package import ClientSession
internal import Core
package import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// A point in a cluster's history, as a flag gives it: `10m`, `2026-12-28T09:30:00Z` or a revision.
package enum Moment: Equatable {
    case ago(Duration)
    case time(String)
    case revision(Int64)

    /// The accepted forms, for the help of a flag.
    package static let help = "a time ago such as 10m, an RFC 3339 time, or a revision"

    /// - Throws: `CommandError` that names the flag.
    package init(_ text: String, flag: String) throws {
        if let revision = Int64(text), revision > 0 {
            self = .revision(revision)
        } else if let nanoseconds = DurationText.decode(text), nanoseconds > 0 {
            self = .ago(.nanoseconds(nanoseconds))
        } else if text.hasSuffix("d"), let days = UInt8(text.dropLast()), days > 0 {
            self = .ago(.seconds(Int(days) * 86_400))
        } else if TimeText.decode(text) != nil {
            self = .time(text)
        } else {
            throw CommandError(
                "invalid argument \"\(text)\" for \"\(flag)\": expected a time ago such as 10m, 1h30m or 2d, "
                    + "a time such as 2026-12-28T09:30:00Z, or a revision such as 4711"
            )
        }
    }
}

extension Session {
    /// Returns the revision at which the cluster was at a moment.
    /// - Parameter isStart: true if the moment begins a period, which is then cut to what the history has.
    package func revision(at moment: Moment, isStart: Bool = false) async throws -> Int64 {
        let extent = try await self.historyExtent()
        var query: String
        switch moment {
        case .revision(let revision): query = "revision=\(revision)"
        case .time(let text): query = "time=\(PercentEncoding.encode(text))"
        case .ago(let duration):
            // The server's clock counts, since this machine's may differ.
            let now = TimeText.decode(extent.text("newest.time")) ?? (0, 0)
            let time = Instant(nanosecondsSinceEpoch: Int64(now.nanoseconds)) + .seconds(now.seconds) - duration
            query =
                "time="
                + TimeText.encode(
                    seconds: time.secondsSinceEpoch,
                    nanoseconds: time.nanosecondOfSecond,
                    fraction: .nanoseconds
                )
        }
        do {
            return try await self.historyExtent(query)[at: "at.revision"]?.integer ?? 0
        } catch let error as StatusError where error.isExpired && isStart {
            self.terminal.writeError("Warning: the history begins only at \(try await self.historyStart())\n")
            return extent[at: "oldest.revision"]?.integer ?? 0
        }
    }

    /// Returns the first whole second that the history has, as text.
    package func historyStart() async throws -> String {
        TimeText.encode(seconds: (try await self.historyExtent().time("oldest.time") ?? 0).plus(1))
    }

    /// Asks how far back the history reaches. It throws on a server without one, which would ignore the parameters for
    /// the past, and answer with the present.
    @discardableResult
    package func historyExtent(_ query: String = "") async throws -> JSONValue {
        do {
            return try await self.client.json(.historyExtent(query))
        } catch let error as StatusError where error.isNotFound || error.isForbidden {
            let isOff = error.message.contains("history.retention")
            throw CommandError(isOff ? error.message : "this server keeps no history; only Martlet's API server does")
        }
    }
}

extension ObjectSelection.Query {
    /// The same query about the cluster as it was at a revision.
    package func at(_ revision: Int64) -> ObjectSelection.Query {
        var query = self
        query.request.query.append(("atRevision", String(revision)))
        return query
    }
}
