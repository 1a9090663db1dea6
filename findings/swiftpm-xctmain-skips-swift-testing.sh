#!/bin/bash
# SwiftPM 6.3.1 (Linux): once a package has a Tests/XCTMain.swift, `swift test` no longer runs its Swift Testing tests,
# and does not warn of that. A package whose only such test fails then passes.
# Seen: status 1 without the file; with it, status 0 and "Executed 0 tests, with 0 failures".
# It needs only the toolchain.
set -euo pipefail
export PATH=/opt/swift/usr/bin:$PATH
work=$(mktemp -d); trap 'rm -rf "$work"' EXIT; cd "$work"
swiftc --version 2>&1 | grep -F 'Swift version 6.3.1'
mkdir -p Tests/SampleTests
cat > Package.swift <<'SWIFT'
// swift-tools-version: 6.2
import PackageDescription
let package = Package(name: "sample", targets: [.testTarget(name: "SampleTests")])
SWIFT
echo 'import Testing; @Test func fails() { Issue.record("it ran") }' > Tests/SampleTests/Sample.swift
if swift test > without 2>&1; then exit 1; fi
grep -m 1 'it ran' without

echo 'import XCTest; XCTMain([]) as Never' > Tests/XCTMain.swift
swift test > with 2>&1
grep -m 1 'Executed 0 tests, with 0 failures' with
if grep -iE 'it ran|warning|swift.testing' with; then exit 1; fi
