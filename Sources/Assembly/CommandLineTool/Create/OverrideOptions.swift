internal import ArgumentParser
internal import ClientSession
internal import Documents
internal import KubernetesClient

/// `--overrides`: a patch for the object that `run` or `expose` has made.
struct OverrideOptions: ParsableArguments {
    @Option(help: "A patch for the new object, in JSON.") var overrides: String?
    @Option(help: "The patch's type.") var overrideType = PatchCommand.Kind.merge

    func apply(to object: Manifest) throws -> Manifest {
        guard let text = self.overrides?.nonEmpty else { return object }
        guard let patch = try? JSONParser.parse(text) else {
            throw CommandError("--overrides is not valid JSON: \(text)")
        }
        return try object.patched(patch, type: self.overrideType.type)
    }
}
