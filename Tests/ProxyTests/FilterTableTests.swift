import Testing

@testable import Proxy

/// The place of Martlet's rule in other programs' chains. The transcript `Firewall/all-kinds` reads real ones.
struct FilterTableTests {
    private typealias Rule = FilterTable.Rule

    private static let tag = FilterTable.tagPrefix + "martlet"
    private static let own = Rule(effect: .accept, scope: .narrow, tag: Self.tag)
    private static let ban = Rule(effect: .deny, scope: .narrow)
    private static let ssh = Rule(effect: .accept, scope: .narrow)
    private static let reject = Rule(effect: .deny)

    private static func jump(_ chain: String, _ scope: Rule.Scope = .all) -> Rule {
        Rule(effect: .jump(chain, returns: true), scope: scope)
    }

    private static func table(_ chains: [String: [Rule]], drops: Bool = false, name: String = "filter") -> FilterTable {
        let entrance = FilterTable.Entrance(chain: "INPUT", isInput: true, dropsByPolicy: drops)
        return FilterTable(name: name, family: name == "filter" ? .ipv4 : nil, entrances: [entrance], chains: chains)
    }

    private static func edits(_ table: FilterTable) -> [FilterTable.Edit] {
        table.edits(tag: Self.tag, places: table.places)
    }

    @Test func anOpenChainGetsNoRuleAndLosesAFormerOne() {
        #expect(Self.edits(Self.table(["INPUT": [Self.ban, Rule(effect: .deny, scope: .broad)]])) == [])
        #expect(Self.edits(Self.table(["INPUT": [Rule(effect: .accept)]], drops: true)) == [])
        #expect(Self.edits(Self.table(["INPUT": [Self.ban, Self.own]])) == [.remove(chain: "INPUT", index: 1)])
    }

    @Test(arguments: [[], [Self.reject]])
    private func theRuleFollowsTheUsersRulesAndPrecedesTheLoggingOfUFW(rejection: [Rule]) {
        let chains = [
            "INPUT": ["ufw-user-input", "logging", "reject", "track"].map { Self.jump($0) },
            "ufw-user-input": [Self.jump("not-local"), Self.ban, Self.ssh],
            "not-local": [Rule(effect: .return, scope: .narrow), Self.reject],
            "logging": [Rule(effect: .log, scope: .broad)],
            "reject": rejection, "track": [],
        ]
        let table = Self.table(chains, drops: true)
        #expect(Self.edits(table) == [.insert(chain: "INPUT", index: 1)])
        #expect(FirewallSnapshot(tables: [table]).names == ["ufw"])
        #expect(FirewallSnapshot(tables: [table, table]).commands(opening: 6443, "tcp") == ["ufw allow 6443/tcp"])
    }

    @Test func theRuleMovesOnlyForADenial() {
        func edits(_ rules: Rule...) -> [FilterTable.Edit] { Self.edits(Self.table(["INPUT": rules], drops: true)) }
        var other = Self.own
        other.tag = Self.tag + "-2"
        #expect(edits(Self.own, Self.ssh, other) == [])
        #expect(edits(Self.own, Self.ban) == [.remove(chain: "INPUT", index: 0)])
        #expect(edits(Self.own, Self.own) == [.remove(chain: "INPUT", index: 0)])
        #expect(edits(Self.reject, Self.own) == [.remove(chain: "INPUT", index: 1)])
        #expect(edits(other) == [.insert(chain: "INPUT", index: 1)])
    }

    @Test func eachZoneOfFirewalldGetsTheRuleExceptThoseThatBan() {
        let zone = [Self.ssh, Self.reject]
        let chains = [
            "INPUT": [Self.jump("IN_ZONES"), Self.reject],
            "IN_ZONES": [Self.jump("IN_drop", .narrow), Self.jump("IN_home", .narrow), Self.jump("IN_public")],
            "IN_drop": zone, "IN_home": zone, "IN_public": [Self.reject],
        ]
        var table = Self.table(chains, name: "firewalld")
        #expect(Self.edits(table) == [.insert(chain: "IN_home", index: 1), .insert(chain: "IN_public", index: 0)])
        table.isOwned = true
        #expect(
            FirewallSnapshot(tables: [table]).gaps(cluster: "martlet").first?.contains("NftablesTableOwner") == true
        )
    }

    @Test func theAdministratorsGeneralDenialsStayInForce() {
        let limited = Self.table(["INPUT": [Rule(effect: .deny, scope: .broad), Self.ssh]], drops: true)
        #expect(Self.edits(limited) == [.insert(chain: "INPUT", index: 2)])
        let chains = ["INPUT": [Self.jump("DOCKER-USER")], "DOCKER-USER": [Self.ssh, Self.reject]]
        #expect(Self.edits(Self.table(chains, drops: true)) == [.insert(chain: "INPUT", index: 1)])
    }

    @Test func aLoopOfJumpsEnds() {
        let table = Self.table(["INPUT": [Self.jump("loop")], "loop": [Self.jump("loop")]], drops: true)
        #expect(Self.edits(table) == [.insert(chain: "INPUT", index: 1)])
    }
}
