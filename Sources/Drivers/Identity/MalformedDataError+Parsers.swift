internal import Crypto
internal import SwiftASN1

extension ASN1Error: MalformedDataError {}
extension CryptoKitASN1Error: MalformedDataError {}
extension CryptoKitError: MalformedDataError {}
