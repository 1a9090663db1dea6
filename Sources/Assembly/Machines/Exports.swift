// Makes every file of this target compare and search strings by their bytes. See Core's README.
@_exported public import Core
