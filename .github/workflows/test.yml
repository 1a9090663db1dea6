# Runs `make test`. The runs on main fill the cache from which pull requests start.
name: Test
on:
  pull_request:
  push:
    branches: [main]
permissions:
  contents: read
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/cache/restore@v4
        with:
          path: ~/.cache/martlet
          key: compiled-${{ github.sha }}
          restore-keys: compiled-
      - uses: ./.github/actions/make
        with:
          targets: test
      # The entries of pull requests would push that of main out of the repository's quota.
      - if: github.event_name == 'push'
        uses: actions/cache/save@v4
        with:
          path: ~/.cache/martlet
          key: compiled-${{ github.sha }}
