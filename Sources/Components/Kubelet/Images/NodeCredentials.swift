internal import Core
internal import Documents
internal import KubernetesAPI
internal import Linux
internal import Logging
internal import Logs
internal import Synchronization

/// The node's own credentials for registries, which all of its pods have: those in the kubelet's directory, and those
/// of the credential providers. State: `Mutex`.
final class NodeCredentials: Sendable {
    private struct Key: Hashable {
        var provider: String
        var images: String
    }

    private typealias Outcome = Result<RegistryLogins, OperationError>

    /// The time for which a failure is kept, so that the pulls which waited for a hung program do not run it again.
    private static let failureDuration = Duration.seconds(5)
    /// A provider that hangs keeps its thread until its timeout, so it gets none of those for the kubelet's files.
    private static let threads = BlockingWork.Pool("credentials", threadsMax: 8)

    private let directory: String
    private let providers: [CredentialProvider]
    private let clock: any WallClock
    private let logger: Logger
    private let answers = Mutex<[Key: (outcome: Outcome, expiry: Instant)]>([:])
    /// Each provider runs only once at a time.
    private let turns = KeyedLock()

    init(_ configuration: Kubelet.Configuration, clock: any WallClock, logger: Logger) {
        self.directory = configuration.rootDirectory
        self.providers = configuration.credentialProviders
        self.clock = clock
        self.logger = logger
    }

    /// Returns the credentials to try for an image, and the sources that have failed. Their errors are only logged,
    /// since they are not meant for tenants.
    func find(for image: String) async -> (found: [CRI.AuthConfig], failed: [String]) {
        let repository = RegistryLogins.repository(of: image)
        var outcomes = [(source: "the node's config.json", outcome: await Self.run(self.readFile))]
        for provider in self.providers where provider.isResponsible(for: repository) {
            outcomes.append(("the credential provider \(provider.name)", await self.ask(provider, for: repository)))
        }
        var result: (found: [CRI.AuthConfig], failed: [String]) = ([], [])
        for (source, outcome) in outcomes {
            do {
                result.found += try outcome.get().find(for: image)
                self.logger.succeeded(to: "get registry credentials", source)
            } catch {
                result.failed.append(source)
                self.logger.failed(to: "get registry credentials", source, cause: error, logAfter: .zero)
            }
        }
        return result
    }

    /// Kubernetes also looks in root's home directory, whose logins are not meant for every pod.
    @Sendable private func readFile() throws -> RegistryLogins {
        let path = "\(self.directory)/config.json"
        guard Files.exists(path) else { return RegistryLogins(nil) }
        let document = try? JSONParser.parse(Files.read(path, upTo: 1 << 20))
        guard let auths = document?[folded: "auths"], auths.object != nil else {
            throw OperationError("\(path) is not a JSON file with an object `auths`")
        }
        return RegistryLogins(auths)
    }

    private func ask(_ provider: CredentialProvider, for repository: String) async -> Outcome {
        if let known = self.cached(provider, for: repository) { return known }
        return await self.turns.with(provider.name) {
            if let known = self.cached(provider, for: repository) { return known }
            let response = await Self.run { try provider.ask(for: repository) }
            let kept = try? response.get()
            let key = Key(provider: provider.name, images: (kept?.cacheKey ?? .registry).text(for: repository))
            let now = self.clock.steady()
            let expiry = now + min(kept?.cacheDuration ?? Self.failureDuration, .seconds(365 * 86_400))
            self.answers.withLock { answers in
                answers = answers.filter { $0.value.expiry > now }
                answers[key] = (response.map(\.logins), expiry)
            }
            return response.map(\.logins)
        }
    }

    private func cached(_ provider: CredentialProvider, for repository: String) -> Outcome? {
        let keys = CredentialProvider.Response.CacheKey.allCases.map {
            Key(provider: provider.name, images: $0.text(for: repository))
        }
        let now = self.clock.steady()
        return self.answers.withLock { answers in keys.compactMap { answers[$0] }.first { $0.expiry > now }?.outcome }
    }

    private static func run<Value: Sendable>(_ body: @escaping @Sendable () throws -> Value) async
        -> Result<Value, OperationError>
    {
        do {
            return .success(try await BlockingWork.run(Self.threads, body))
        } catch {
            return .failure(OperationError("\(error)"))
        }
    }
}
