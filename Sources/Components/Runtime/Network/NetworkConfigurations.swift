internal import Documents
internal import Linux

/// The CNI configurations in a directory. Its calls block.
package struct NetworkConfigurations: Sendable {
    /// A valid configuration, by what tells whose network it is.
    package struct Summary: Hashable, Sendable {
        /// The file's path.
        package var path: String
        /// The type of the first plugin, which gives the pod its interface.
        package var plugin: String
        /// That plugin's bridge, if it names one.
        package var bridge: String?
    }

    private static let bytesMax = 1 << 20

    private let directory: String
    private let ignoredPlugins: Set<String>

    /// - Parameter ignoredPlugins: the first plugins of the configurations that pods do not use.
    package init(directory: String, ignoredPlugins: Set<String> = []) {
        self.directory = directory
        self.ignoredPlugins = ignoredPlugins
    }

    /// All valid configurations, in the order in which they count.
    package var summaries: [Summary] {
        self.names.compactMap { name in
            guard let first = (try? self.list(name))?.plugins.first, let type = first["type"]?.string else {
                return nil
            }
            return Summary(path: "\(self.directory)/\(name)", plugin: type, bridge: first["bridge"]?.string)
        }
    }

    /// Returns the types of those of a list's plugins that no configuration has any more. Without any configuration, as
    /// while a provider restarts, none counts as uninstalled.
    func uninstalledPlugins(of list: NetworkList) -> Set<String> {
        let present = self.names.flatMap { (try? self.list($0))?.plugins ?? [] }.compactMap { $0["type"]?.string }
        return present.isEmpty ? [] : Set(list.plugins.compactMap { $0["type"]?.string }).subtracting(present)
    }

    /// The first list or single configuration by file name; files that are not valid are passed over, as libcni's users
    /// do.
    func current() throws -> NetworkList {
        var problem: String?
        for name in self.names {
            do {
                guard let list = try self.list(name) else {
                    problem = "\(name) has no name or no plugins"
                    continue
                }
                if !self.ignoredPlugins.contains(list.plugins.first?["type"]?.string ?? "") { return list }
            } catch let error as SyscallError where error.isNotFound {
                continue
            } catch {
                problem = "\(name) is not JSON"
            }
        }
        throw RuntimeError(
            .failedPrecondition,
            "no CNI configuration in \(self.directory)" + (problem.map { " (\($0))" } ?? "")
        )
    }

    private var names: [String] {
        ((try? Files.names(in: self.directory)) ?? []).filter {
            [".conflist", ".conf", ".json"].contains(where: $0.hasSuffix)
        }
    }

    private func list(_ file: String) throws -> NetworkList? {
        let value = try JSONParser.parse(try Files.read("\(self.directory)/\(file)", upTo: Self.bytesMax))
        guard let name = value["name"]?.string, !name.isEmpty else { return nil }
        let version = value["cniVersion"]?.string ?? "0.2.0"
        let plugins = file.hasSuffix(".conflist") ? value["plugins"]?.array ?? [] : [value]
        guard !plugins.isEmpty, plugins.allSatisfy({ $0["type"]?.string != nil }) else { return nil }
        return NetworkList(name: name, version: version, plugins: plugins)
    }
}
