package import Core
package import Reporting

extension HTTPURL {
    /// Parses a URL such as `http://127.0.0.1:2379` from one of etcd's flags.
    package init(flag text: String) throws(BootstrapError) {
        guard let url = HTTPURL(origin: text) else {
            throw BootstrapError(.badOption, "\(text) is not a URL of scheme, host and port")
        }
        self = url
    }
}
