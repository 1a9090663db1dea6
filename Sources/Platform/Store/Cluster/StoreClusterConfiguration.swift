internal import Core
package import Transport

/// A member's clustering configuration, for finding its peers; etcd's flags have the same names.
package struct StoreClusterConfiguration: Sendable {
    /// A member that is named when a cluster is set up.
    package struct InitialMember: Hashable, Sendable {
        /// The member's name.
        package var name: String
        /// The member's peer URLs.
        package var peerURLs: [String]

        /// Creates an initial member.
        package init(name: String, peerURLs: [String]) {
            self.name = name
            self.peerURLs = peerURLs
        }
    }

    /// This member's name.
    package var name: String
    /// The peer URLs that this member advertises.
    package var peerURLs: [String]
    /// The client URLs that this member advertises.
    package var clientURLs: [String]
    /// The members that bootstrap the cluster, including this one. When joining a cluster, the members to ask.
    package var initialMembers: [InitialMember]
    /// Tells clusters apart that are set up with the same addresses.
    package var token = "etcd-cluster"
    /// True if the initial members bootstrap a new cluster; false if this member was added to an existing one.
    package var isNew = true
    /// The leader's heartbeat interval.
    package var heartbeatInterval = Duration.milliseconds(100)
    /// The election timeout: the minimum wait for a leader before a member starts an election.
    package var electionTimeout = Duration.milliseconds(1000)
    /// The peer TLS configuration: this member's client certificate and trusted CAs.
    package var tls: TLSClientConfiguration?

    /// A cluster of the given members.
    package init(name: String, peerURLs: [String], clientURLs: [String], initialMembers: [InitialMember]) {
        self.name = name
        self.peerURLs = peerURLs
        self.clientURLs = clientURLs
        self.initialMembers = initialMembers
    }

    /// Reads `a=URL,a=URL,b=URL`, as etcd's flag `--initial-cluster` has it.
    package static func initialMembers(in text: String) throws(StoreError) -> [InitialMember] {
        var members: [InitialMember] = []
        for part in text.split(separator: ",") {
            let pair = part.split(separator: "=", maxSplits: 1).map(String.init)
            guard pair.count == 2, HTTPURL(origin: pair[1]) != nil else {
                throw StoreError(.invalidRequest, "\(part) is not name=http://host:port")
            }
            if let place = members.firstIndex(where: { $0.name == pair[0] }) {
                members[place].peerURLs.append(pair[1])
            } else {
                members.append(InitialMember(name: pair[0], peerURLs: [pair[1]]))
            }
        }
        return members
    }
}
