/// A parse error, worded for validation messages.
struct TextProblem: Error {
    var message: String
}
