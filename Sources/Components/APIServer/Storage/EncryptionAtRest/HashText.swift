internal import Identity

/// The digest that metrics and messages show in the place of what they should not show.
enum HashText {
    static func sha256(_ text: String) -> String { "sha256:" + HashName.sha256(text) }
}
