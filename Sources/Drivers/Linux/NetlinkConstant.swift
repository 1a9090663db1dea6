package import CLinux

/// A message type or attribute type from the kernel's headers.
///
/// Swift imports a macro as `Int32`, a member of an anonymous enumeration as `Int`, and a member of a named enumeration
/// as a value of its own type.
package protocol NetlinkConstant {
    /// The value as it is written in a message.
    var netlinkValue: UInt16 { get }
}

extension NetlinkConstant where Self: BinaryInteger {
    package var netlinkValue: UInt16 { UInt16(self) }
}

extension NetlinkConstant where Self: RawRepresentable<UInt32> {
    package var netlinkValue: UInt16 { UInt16(self.rawValue) }
}

extension Int: NetlinkConstant {}
extension Int32: NetlinkConstant {}
extension UInt16: NetlinkConstant {}

extension rtattr_type_t: NetlinkConstant {}
extension ctattr_filter: NetlinkConstant {}
extension ctattr_ip: NetlinkConstant {}
extension ctattr_l4proto: NetlinkConstant {}
extension ctattr_tuple: NetlinkConstant {}
extension ctattr_type: NetlinkConstant {}
extension nft_chain_attributes: NetlinkConstant {}
extension nft_data_attributes: NetlinkConstant {}
extension nft_gen_attributes: NetlinkConstant {}
extension nft_list_attributes: NetlinkConstant {}
extension nft_rule_attributes: NetlinkConstant {}
extension nft_set_attributes: NetlinkConstant {}
extension nft_set_elem_attributes: NetlinkConstant {}
extension nft_set_elem_list_attributes: NetlinkConstant {}
extension nft_table_attributes: NetlinkConstant {}
extension nft_verdict_attributes: NetlinkConstant {}
