# Runs plain `swift build` and `swift test` in a new clone, and tries the sample and the dashboard with that program.
# It uses no cache, and none of make's flags and tools.
name: SwiftPM
on:
  pull_request:
  push:
    branches: [main]
permissions:
  contents: read
concurrency:
  group: swiftpm-${{ github.ref }}
  cancel-in-progress: true
jobs:
  swiftpm:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: ./.github/actions/make
        with:
          targets: check NAME=swiftpm
