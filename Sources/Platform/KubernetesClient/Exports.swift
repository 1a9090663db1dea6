// Makes every file of this target compare and search strings by their bytes. See Core's README.
@_exported public import Core
// One import is enough for the users of the library.
@_exported public import KubernetesAPI
@_exported public import Logging
