internal import ArgumentParser
internal import ClientSession
internal import KubernetesAPI
internal import KubernetesClient

/// The arguments of every command that makes one object from flags.
struct NewObjectOptions: ParsableArguments {
    @Argument(help: "The object's name.") var name: String
    @Flag(help: "Record the manifest in the object, for a later apply.") var saveConfig = false
}

/// A command that makes one object of a built-in kind from its flags.
protocol GeneratorCommand: ChangingCommand {
    associatedtype Object: BuiltInObject
    /// The resource's name in messages; by default the command's.
    static var resource: String { get }
    /// The words before the server's message if it refuses the object; nil for the usual wording.
    static var failure: String? { get }
    var new: NewObjectOptions { get }
    /// Returns the object without its name.
    func generate(_ session: Session) async throws -> Object
}

extension GeneratorCommand {
    static var resource: String { Self._commandName }
    static var failure: String? { "failed to create \(Self.resource):" }

    func run(_ session: Session) async throws {
        var writer = try self.writer(session, manager: "kubectl-create").strict
        let object = try await Manifest(new: self.generate(session), named: self.new.name, in: session)
        do {
            try writer.report(
                try await writer.create(generated: object, savesConfig: self.new.saveConfig),
                "created",
                isTyped: true
            )
        } catch let error as StatusError {
            throw Self.failure.map { CommandError("\($0) \(error.message)") } ?? error
        }
    }
}

extension Manifest {
    /// Names a new object, and checks its fields. It names its namespace only if `--namespace` is given.
    init<Object: BuiltInObject>(new content: Object, named name: String, in session: Session) throws {
        var object = content
        object.metadata.name = name
        if Object.isNamespaced, let namespace = session.chosenNamespace { object.metadata.namespace = namespace }
        self = try Manifest(object).typed()
    }
}

extension ObjectWriter {
    /// Creates an object that was made from flags.
    func create(generated object: Manifest, savesConfig: Bool) async throws -> Manifest {
        let object = savesConfig ? object.annotated : object
        return self.sendsNothing ? object : try await self.send(.create, object.placed(in: self.session))
    }
}
