package import Archives
package import RPC

extension ArchiveError: GRPCStatusConvertible {
    /// As the CRI client sees it: an image is not what its manifest says.
    package var grpcStatus: GRPCStatus { GRPCStatus(.dataLoss, self.description) }
}
