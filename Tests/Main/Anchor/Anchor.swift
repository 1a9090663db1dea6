// SwiftPM looks for XCTMain.swift only in the folders above a test target. This is that target.
