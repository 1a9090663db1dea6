// Makes every file of this target compare and search strings by their bytes. See Core's README.
@_exported public import Core
// Each target of the assembly builds on the one below it, and passes that one on.
@_exported public import Hosting
