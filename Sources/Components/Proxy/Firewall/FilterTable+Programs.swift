internal import Core
internal import Linux

extension FilterTable {
    /// The table as `nft` names it, such as `inet filter`.
    private var nftName: String { "\(self.family?.nftHeader ?? "inet") \(self.name)" }

    /// The iptables program that the table belongs to; nil if it was written with `nft`.
    var iptables: String? {
        let hasItsNames = self.entrances.allSatisfy { $0.chain == "INPUT" || $0.chain == "FORWARD" }
        guard let family = self.family, hasItsNames, ["filter", "mangle", "security"].contains(self.name) else {
            return nil
        }
        return "\(family.nftHeader)tables-\(self.isLegacy ? "legacy" : "nft")"
    }

    /// The table's name for people.
    var title: String { self.iptables.map { "\($0) \(self.name)" } ?? "nftables \(self.nftName)" }

    var hasDocker: Bool { self.chains["DOCKER"] != nil }

    private var hasUFW: Bool { self.chains["ufw-user-input"] != nil || self.chains["ufw6-user-input"] != nil }

    /// With its iptables backend, firewalld has no table of its own.
    var hasFirewalld: Bool { self.isFirewalld || self.chains["INPUT_ZONES"] != nil }

    /// The programs that keep rules in the table or, if none is known, its title.
    var authors: [String] {
        let known = [(self.hasDocker, "Docker"), (self.hasUFW, "ufw"), (self.hasFirewalld, "firewalld")]
        return known.contains(where: \.0) ? known.filter(\.0).map(\.1) : [self.title]
    }

    /// Returns the commands with which an administrator opens a port; none if the table refuses no incoming packets.
    func commands(opening port: Int, _ transport: String) -> [String] {
        self.entrances.filter { $0.isInput && !self.places(behind: $0).isEmpty }.map { entrance in
            if self.hasUFW { return "ufw allow \(port)/\(transport)" }
            if self.hasFirewalld {
                let option = "--add-port=\(port)/\(transport)"
                return "firewall-cmd \(option) && firewall-cmd --permanent \(option)"
            }
            guard let iptables = self.iptables else {
                return "nft insert rule \(self.nftName) \(entrance.chain) \(transport) dport \(port) accept"
            }
            let table = self.name == "filter" ? "" : " -t \(self.name)"
            return "\(iptables)\(table) -I INPUT -p \(transport) --dport \(port) -j ACCEPT"
        }
    }

    /// Makes an edit with the table's own program, because iptables refuses to read rules that it would not write.
    func apply(_ edit: Edit, tag: String) async throws {
        let mark = FirewallTraffic.mark
        let rule = ["-m", "mark", "--mark", "\(mark)/\(mark)", "-m", "comment", "--comment", tag, "-j", "ACCEPT"]
        switch edit {
        case .insert(let chain, let index):
            let next = self.chains[chain]?.dropFirst(index).first
            let place = next.map { "insert rule \(self.nftName) \(chain) position \($0.handle)" }
            try await self.run(
                ["-I", chain, "\(index + 1)"] + rule,
                or: (place ?? "add rule \(self.nftName) \(chain)")
                    + " meta mark & \(mark) == \(mark) accept comment \"\(tag)\""
            )
        case .remove(let chain, let index):
            let handle = self.chains[chain]?[index].handle ?? 0
            try await self.run(["-D", chain] + rule, or: "delete rule \(self.nftName) \(chain) handle \(handle)")
        }
    }

    /// Sets the policy of the chain `FORWARD` to `DROP`.
    func closeForwarding() async throws {
        try await self.run(["-P", "FORWARD", "DROP"], or: "chain \(self.nftName) FORWARD { policy drop; }")
    }

    private func run(_ arguments: [String], or script: String) async throws {
        if let name = self.iptables {
            do {
                return try await Program.required(name).run(["--wait", "5", "-t", self.name] + arguments)
            } catch  where !self.isLegacy {
                // A table that was written with `nft` may have the names that iptables uses.
                guard (try? await Program(name)?.run(["-t", self.name, "-S"])) == nil else { throw error }
            }
        }
        try await NftClient().apply(script + "\n")
    }
}
