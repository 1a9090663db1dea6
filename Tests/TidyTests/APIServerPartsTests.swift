import Testing

/// The direction of dependencies inside the API server.
struct APIServerPartsTests {
    @Test func foldersNameOnlyTypesOfThoseBefore() throws {
        let target = "Sources/Components/APIServer"
        let folders = ["Storage", "Access", "Admission", "Server"]
        #expect(try SourceTree.upwardReferences(in: target, folders: folders) == [])
        #expect(try SourceTree.upwardReferences(in: target, folders: folders.reversed()) != [])
    }
}
