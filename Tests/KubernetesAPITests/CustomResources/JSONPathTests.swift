import Documents
import Testing

@testable import APIRules

/// Paths lead where kubectl's do.
struct JSONPathTests {
    private static let object = """
        {"a":{"b.c":1,"d":2},"list":[{"t":"x","n":1},{"t":"y","n":2},{"t":"z","n":3}],
         "deep":{"one":{"n":4}},"none":null}
        """

    @Test(arguments: [
        (".a.d", "[2]"), (#".a.b\.c"#, "[1]"), (#".a['b\.c']"#, "[1]"), ("$.a.d", "[2]"), (".a.x", "[]"),
        (".list[0].t", #"["x"]"#), (".list[-1].t", #"["z"]"#), (".list[-1:].t", #"["z"]"#),
        (".list[0:2].t", #"["x","y"]"#), (".list[:2].n", "[1,2]"), (".list[::2].n", "[1,3]"),
        (".list[*].n", "[1,2,3]"), (".list[0,2].n", "[1,3]"), (".a.*", "[1,2]"), (".a['d', 'x']", "[2]"),
        (#".list[?(@.t=="y")].n"#, "[2]"), (".list[?(@.t == 'y')].n", "[2]"), (".list[?(@.n>1)].t", #"["y","z"]"#),
        (".list[?(@.n<=1)].t", #"["x"]"#), (#".list[?(@.t!=")")].n"#, "[1,2,3]"), (".list[?(@.t)].n", "[1,2,3]"),
        (".list[?(@.x==1)]", "[]"),
        (".list[?(@.x)].n", "[]"), ("..n", "[1,2,3,4]"), (".none", "[null]"), (".none.x", "[]"), (".list[1:1]", "[]"),
    ])
    func leadTo(_ text: String, _ expected: String) throws {
        let path = try #require(JSONPath(text))
        let object = try JSONParser.parse(Self.object)
        let values = try JSONParser.parse(expected).array
        #expect(path.values(in: object) == values)
    }

    /// What can be read, but not be followed in this object.
    @Test(arguments: [
        ".list[3]", ".list[-4]", ".a[0]", ".list[2:1]", ".list[::0]", ".list[?(@.t>1)]",
        ".list[?(@.t==y)]", ".a[?(@.d)]",
    ])
    func leadNowhere(_ text: String) throws {
        let path = try #require(JSONPath(text))
        let object = try JSONParser.parse(Self.object)
        #expect(path.values(in: object) == nil)
    }

    @Test(arguments: [
        ".a[", ".a[x]", #".a["b"]"#, ".a[?(@.b", ".a[?(@.b)", ".a....b", ".a['b", ".a,b", ".a[1:2:3:4]",
    ])
    func areRefused(_ text: String) {
        #expect(JSONPath(text) == nil)
    }
}
