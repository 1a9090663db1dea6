# Builds the Debian package and the archive for a tag, and keeps them as the run's artifacts.
name: Package
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  package:
    runs-on: ubuntu-latest
    container: swift:6.3-bookworm
    timeout-minutes: 120
    steps:
      - run: apt-get update -q && apt-get install -y -q --no-install-recommends make
      - uses: actions/checkout@v4
      # The package's version has the time of the commit, which git must be allowed to read.
      - run: git config --global --add safe.directory "$PWD" && make package
      - uses: actions/upload-artifact@v4
        with:
          name: martlet-${{ github.ref_name }}
          path: .build/package/*
          include-hidden-files: true
          if-no-files-found: error
