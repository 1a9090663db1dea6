internal import MVCC

extension AuthPermission {
    /// Converts the permission from a client's grant request.
    init(_ permission: EtcdAuth.Permission) throws(StoreError) {
        guard let number = UInt8(exactly: permission.permType.rawValue), let kind = Kind(rawValue: number) else {
            throw StoreError(AuthError.invalidManagement)
        }
        self.init(kind, key: permission.key, rangeEnd: permission.rangeEnd)
    }
}

extension EtcdAuth.Permission {
    /// Converts a permission for a response to a client.
    init(_ permission: AuthPermission) {
        self.init()
        self.permType = TypeValue(rawValue: Int32(permission.kind.rawValue))
        self.key = permission.key
        self.rangeEnd = permission.rangeEnd
    }
}
