package import KubernetesAPI

extension IntStr.IntOrString {
    /// Reads a number as one, and keeps any other text.
    package init(numberOrName text: String) { self = Int32(text).map { Self($0) } ?? Self(text) }
}
