import Shim

#if canImport(Glibc)
    import Glibc
#endif

if CommandLine.arguments.first?.hasSuffix("/kubelet") == true { exit(ShimProgram.standInForKubelet()) }
exit(ShimProgram(arguments: Array(CommandLine.arguments.dropFirst())).run())
