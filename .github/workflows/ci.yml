name: ci

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  test:
    name: Node ${{ matrix.node }}
    runs-on: ubuntu-latest
    timeout-minutes: 45
    env:
      # Ubuntu's Chromium is a snap, which cannot read the tests' temporary files.
      VC_CHROMIUM: /usr/bin/google-chrome
    strategy:
      fail-fast: false
      matrix:
        node: [20, 22, 24, 26]
    steps:
      - uses: actions/checkout@v4
        with:
          # The check of API changes needs the base branch.
          fetch-depth: 0
      - uses: actions/setup-node@v4
        with:
          node-version: ${{ matrix.node }}
      - if: matrix.node != 24
        run: .ci/run
      # Only root can mount the small disks of the tests that fill one.
      - if: matrix.node == 24
        run: sudo --preserve-env env "PATH=$PATH" .ci/run

  # Apple silicon has memory pages of 16 KiB, and macOS syncs files in its own way.
  macos:
    name: macOS
    runs-on: macos-latest
    timeout-minutes: 45
    env:
      VC_CHROMIUM: /Applications/Google Chrome.app/Contents/MacOS/Google Chrome
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      - run: .ci/install
      - run: npm test

  windows:
    name: Windows
    runs-on: windows-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      # Installs and builds in the same way as `npm start`.
      - run: npm run vc help
      - run: npx vitest run scripts/windows
        env:
          LONG: "1"
      # Some tests still assume a POSIX system. This step lists them.
      - run: npm test
        continue-on-error: true
        timeout-minutes: 25

  release-dry-run:
    name: Release, to a registry of its own
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with:
          node-version: 24
      - run: npm run release:dry-run
