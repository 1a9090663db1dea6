# Tests the optimized programs of a tag, packages them, and keeps the packages as the run's artifacts. It uses no cache.
name: Package
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  package:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: ./.github/actions/make
        with:
          targets: test-release package
      - uses: actions/upload-artifact@v4
        with:
          name: martlet-${{ github.ref_name }}
          path: .build/package/*
          include-hidden-files: true
          if-no-files-found: error
