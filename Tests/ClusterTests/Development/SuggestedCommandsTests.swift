import Testing

@testable import Reporting

struct SuggestedCommandsTests {
    @Test(arguments: [
        (
            "`martlet stop`, then `martlet up --detach`",
            "`martlet stop --cluster dev`, then `martlet cluster start dev`"
        ),
        ("`martlet reset` deletes it", "`martlet cluster delete dev` deletes it"),
        ("`martlet restore 'a  b.tar'`", "`martlet restore --cluster dev 'a  b.tar'`"),
        ("`martlet up --publish`", "`martlet cluster start dev --publish`"),
        ("`martlet token create`", "`martlet token create`"),
        ("`martlet node exec node-1 -- ls`", "`martlet node exec node-1 --cluster dev -- ls`"),
        ("`martlet stop --data-dir /nodes/node-2`", "`martlet stop --data-dir /nodes/node-2`"),
        ("`martlet` and martlet up, `mctl why`", "`martlet` and martlet up, `mctl why`"),
    ])
    func adviceNamesTheClusterOnce(text: String, expected: String) {
        let commands = SuggestedCommands(cluster: "dev")
        #expect(commands.fitted(text: text) == expected)
        #expect(commands.fitted(text: expected) == expected)
        #expect(SuggestedCommands(cluster: nil).fitted(text: text) == text)
    }
}
