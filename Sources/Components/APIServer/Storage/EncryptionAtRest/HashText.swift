internal import Identity

/// The digest that metrics and messages show instead of a sensitive value.
enum HashText {
    static func sha256(_ text: String) -> String { "sha256:" + HashName.sha256(text) }
}
