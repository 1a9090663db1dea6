internal import ArgumentParser
internal import Documents
internal import KubernetesAPI
internal import KubernetesClient

/// The arguments of every command that makes one object from flags.
struct NewObjectOptions: ParsableArguments {
    @Argument(help: "The object's name.") var name: String
    @Flag(help: "Record the manifest in the object, for a later apply.") var saveConfig = false
}

/// A command that makes one object of a built-in kind from its flags.
protocol GeneratorCommand: ChangingCommand {
    /// The resource's name; by default the command's.
    static var resource: String { get }
    /// The words before the server's message if it refuses the object; nil for the usual wording.
    static var failure: String? { get }
    var new: NewObjectOptions { get }
    /// Returns the object without its kind and name. Nulls are left out, as are empty values where the kind omits them.
    func generate(_ session: Session) async throws -> JSONValue
}

extension GeneratorCommand {
    static var resource: String { Self._commandName }
    static var failure: String? { "failed to create \(Self.resource):" }

    func run(_ session: Session) async throws {
        var writer = try self.writer(session, manager: "kubectl-create").strict
        let object = try Manifest(
            new: Self.resource,
            named: self.new.name,
            content: try await self.generate(session),
            in: session
        )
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
    /// Makes an object of a built-in resource. It names its namespace only if `--namespace` is given.
    init(new resource: String, named name: String, content: JSONValue, in session: Session) throws {
        var object = Manifest(resource: try ServedResources.builtIn.resource(named: resource), json: content)
        object.json[at: "metadata.name"] = .string(name)
        if object.resource.isNamespaced, let namespace = session.chosenNamespace {
            object.json[at: "metadata.namespace"] = .string(namespace)
        }
        self = try object.typed()
    }
}

extension ObjectWriter {
    /// Creates an object that was made from flags.
    func create(generated object: Manifest, savesConfig: Bool) async throws -> Manifest {
        let object = savesConfig ? object.annotated : object
        return self.sendsNothing ? object : try await self.send(.create, object.placed(in: self.session))
    }
}

extension JSONValue {
    /// A string, or null.
    init(text: String?) { self = text.map(JSONValue.string) ?? .null }

    /// A number, or null.
    init(number: Int32?) { self = number.map { .integer(Int64($0)) } ?? .null }

    /// An `IntOrString`, or null.
    init(numberOrText text: String?) {
        self = text.flatMap { Int64($0) }.map(JSONValue.integer) ?? JSONValue(text: text)
    }
}
