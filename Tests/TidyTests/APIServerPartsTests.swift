import Testing

/// The direction of dependencies inside the API server.
struct APIServerPartsTests {
    private static let folders = ["Storage", "Access", "Admission", "Server"]

    @Test func foldersNameOnlyTypesOfThoseBefore() throws {
        let sources = SourceTree.sources.filter { $0.target == "APIServer" && !$0.path.hasSuffix("/Exports.swift") }
        let files = try sources.map { file in
            let rank = Self.folders.firstIndex { file.path.hasPrefix("Sources/Components/APIServer/\($0)/") }
            return (file: file, rank: try #require(rank, "\(file.path)"))
        }
        let ranks = Dictionary(files.flatMap { file, rank in file.types.map { ($0, rank) } }, uniquingKeysWith: max)
        #expect(ranks["APIServer"] == 3)
        let found = files.flatMap { file, rank in
            file.code.flatMap { number, text in
                SourceTree.words(in: text[...]).filter {
                    ranks[$0, default: 0] > rank && text[..<$0.startIndex].last != "."
                }
                .map { "\(file.path):\(number): \($0)" }
            }
        }
        #expect(found.isEmpty, "\(found.joined(separator: "\n"))")
    }
}
