package import Archives
package import RPC

extension ArchiveError: GRPCStatusConvertible {
    /// The status for the CRI client: data loss, because the image does not match its manifest.
    package var grpcStatus: GRPCStatus { GRPCStatus(.dataLoss, self.description) }
}
