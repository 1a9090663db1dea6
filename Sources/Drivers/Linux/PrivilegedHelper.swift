internal import CLinux
internal import Glibc
internal import Synchronization

/// The connection to a privileged helper: a process that has kept root, and does a few things on behalf of one that has
/// given it up. `Files`, `Descriptor` and `UnixSocket` turn to the helper when the kernel denies them access, so that
/// their callers need not know in which kind of process they run. State: `Mutex`.
///
///     request: | action | flags | mode | length of path | length of bytes | path | bytes |      numbers have 4 bytes
///     reply:   | errno | 1 if a descriptor follows | length of bytes | bytes | a byte with the descriptor |
package final class PrivilegedHelper: Sendable {
    /// The things that can be asked for.
    package enum Action: UInt32, Sendable {
        /// Opens the path with `flags` and `mode`.
        case open
        /// Returns the path's `struct stat`. `flags` are those of fstatat(2).
        case status
        /// Replaces the file's content with `bytes`, durably unless `flags` is 0.
        case replace
        case remove
        /// Renames the file to the path in `bytes`.
        case rename
        case makeDirectories
        /// Connects to a Unix socket.
        case connect
        /// Does the task that `path` names, which is for the two processes to agree on.
        case task
    }

    package struct Request: Sendable {
        package var action: Action
        package var path: String
        package var flags: Int32
        package var mode: UInt32
        package var bytes: [UInt8]

        package init(_ action: Action, _ path: String, flags: Int32 = 0, mode: UInt32 = 0, bytes: [UInt8] = []) {
            self.action = action
            self.path = path
            self.flags = flags
            self.mode = mode
            self.bytes = bytes
        }
    }

    package struct Reply: Sendable {
        package var bytes: [UInt8]
        package var file: Descriptor?

        package init(bytes: [UInt8] = [], file: Descriptor? = nil) {
            self.bytes = bytes
            self.file = file
        }
    }

    /// The time after which a helper is taken to wait for a disk. Requests then fail at once until it has answered.
    private static let timeoutMilliseconds: Int32 = 10_000
    private static let bytesMax = 64 << 20
    private static let installed = Mutex<PrivilegedHelper?>(nil)

    private let socket: Descriptor
    private let isReplyOverdue = Mutex(false)

    /// The helper of this process; nil if it has none.
    package static var current: PrivilegedHelper? {
        get { Self.installed.withLock { $0 } }
        set { Self.installed.withLock { $0 = newValue } }
    }

    /// - Parameter socket: one of a `UnixSocket.pair()`, whose other one the helper serves.
    package init(_ socket: Descriptor) { self.socket = socket }

    /// True if the helper has ended.
    package var isGone: Bool {
        var request = pollfd(fd: self.socket.number, events: 0, revents: 0)
        return poll(&request, 1, 0) > 0
    }

    /// Sends a request, and blocks until the reply has come.
    @discardableResult
    package func ask(_ request: Request) throws(SyscallError) -> Reply {
        try self.isReplyOverdue.withLock { isOverdue throws(SyscallError) in
            let timeout = SyscallError(call: "\(request.action)", object: request.path, errno: ETIMEDOUT)
            if isOverdue {
                guard self.socket.isReadable else { throw timeout }
                _ = try? self.receiveReply(to: request)
            }
            let path = Array(request.path.utf8)
            let sizes = [path.count, request.bytes.count].map { UInt32(clamping: $0) }
            let numbers = [request.action.rawValue, UInt32(bitPattern: request.flags), request.mode] + sizes
            try self.socket.writeAll(numbers.flatMap(Netlink.bytes) + path + request.bytes)
            var poller = Poller()
            _ = poller.add(self.socket, for: .reading)
            isOverdue = try poller.wait(milliseconds: Self.timeoutMilliseconds) == 0
            if isOverdue { throw timeout }
            return try self.receiveReply(to: request)
        }
    }

    private func receiveReply(to request: Request) throws(SyscallError) -> Reply {
        let numbers = try Self.numbers(3, from: self.socket)
        let bytes = try Self.bytes(numbers[2], from: self.socket)
        guard numbers[0] == 0 else {
            let call = String(decoding: bytes, as: UTF8.self)
            throw SyscallError(call: call, object: request.path, errno: Int32(clamping: numbers[0]))
        }
        return Reply(bytes: bytes, file: numbers[1] == 0 ? nil : try UnixSocket.receiveDescriptor(from: self.socket))
    }

    /// Answers the requests at a socket, until its other end is closed or sends something that is no request.
    package static func serve(_ socket: Descriptor, by answer: (Request) throws -> Reply) {
        while let request = try? Self.receiveRequest(from: socket) {
            var reply = Reply()
            var failure = Int32(0)
            do {
                reply = try answer(request)
            } catch {
                let known = error as? SyscallError
                reply.bytes = Array((known?.call ?? "\(error)").utf8)
                failure = known?.errno ?? EIO
            }
            let numbers = [Int(failure), reply.file == nil ? 0 : 1, reply.bytes.count].map { UInt32(clamping: $0) }
            guard (try? socket.writeAll(numbers.flatMap(Netlink.bytes) + reply.bytes)) != nil else { return }
            if let file = reply.file, martlet_send_descriptor(socket.number, file.number) != 0 { return }
        }
    }

    private static func receiveRequest(from socket: Descriptor) throws(SyscallError) -> Request? {
        let numbers = try Self.numbers(5, from: socket)
        let path = try Self.bytes(numbers[3], from: socket)
        let bytes = try Self.bytes(numbers[4], from: socket)
        // The kernel would take a path to end at a zero, and so differently from whoever checks it.
        guard let action = Action(rawValue: numbers[0]), !path.contains(0) else { return nil }
        let text = String(decoding: path, as: UTF8.self)
        return Request(action, text, flags: Int32(bitPattern: numbers[1]), mode: numbers[2], bytes: bytes)
    }

    private static func numbers(_ count: UInt32, from socket: Descriptor) throws(SyscallError) -> [UInt32] {
        try Self.bytes(4 * count, from: socket).withUnsafeBytes { Array($0.bindMemory(to: UInt32.self)) }
    }

    private static func bytes(_ count: UInt32, from socket: Descriptor) throws(SyscallError) -> [UInt8] {
        guard count <= Self.bytesMax, let bytes = try? socket.read(upTo: Int(count)), bytes.count == count else {
            throw SyscallError(call: "read", object: "the privileged helper's socket", errno: EPIPE)
        }
        return bytes
    }
}

extension SyscallError {
    /// Has this process's helper do what the kernel has denied. Throws this error if it has another cause, or if there
    /// is no helper.
    @discardableResult
    func appeal(_ request: PrivilegedHelper.Request) throws(SyscallError) -> PrivilegedHelper.Reply {
        guard self.errno == EACCES, let helper = PrivilegedHelper.current else { throw self }
        return try helper.ask(request)
    }

    /// The same for a request that gives a descriptor.
    func appeal(forFile request: PrivilegedHelper.Request) throws(SyscallError) -> Descriptor {
        guard let file = try self.appeal(request).file else { throw self }
        return file
    }
}
