name: Test and publish

on:
  push:
    branches: [main]
  pull_request:
  # A new fork can publish its site without a commit.
  workflow_dispatch:

permissions:
  contents: read

env:
  # Lints and sizes fail the tests only here, so the compiler changes only on purpose.
  RUSTUP_TOOLCHAIN: 1.100.1
  # xtask builds Trunk and its other tools into the first folder, or on Windows into the second. The cache's key covers their versions.
  TOOL_FOLDERS: |
    ~/.cache/raftarium
    ~/AppData/Local/raftarium

# Each runner has a fixed version, because the names of packages change between versions. All runners have Chrome.
jobs:
  # This job doesn't wait for the others, so a fork's site doesn't depend on all tests. See docs/guides/learn.md.
  publish:
    if: github.ref == 'refs/heads/main'
    runs-on: ubuntu-24.04
    timeout-minutes: 40
    concurrency: pages
    permissions:
      contents: read
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - name: Find the site's address (needs Settings, Pages, Source "GitHub Actions")
        id: pages
        uses: actions/configure-pages@v6
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: rustup toolchain install ${{ env.RUSTUP_TOOLCHAIN }} --profile minimal --no-self-update
      - uses: Swatinem/rust-cache@v2
        with:
          key: ${{ hashFiles('Trunk.toml', 'xtask/src/tools/program.rs') }}
          cache-directories: ${{ env.TOOL_FOLDERS }}
          cache-on-failure: true
      - run: cargo xtask build
        env:
          RAFTARIUM_ADDRESS: ${{ steps.pages.outputs.base_url }}
      - run: cargo xtask test --only site
      - uses: actions/upload-pages-artifact@v5
        with:
          path: dist
      - id: deployment
        uses: actions/deploy-pages@v5

  # The quick tests. slow.yml runs the others each night.
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: rustup toolchain install ${{ env.RUSTUP_TOOLCHAIN }} --profile minimal --component clippy,rustfmt --no-self-update
      - run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends fonts-wqy-microhei
      - uses: Swatinem/rust-cache@v2
        with:
          key: ${{ hashFiles('Trunk.toml', 'xtask/src/tools/program.rs') }}
          cache-directories: ${{ env.TOOL_FOLDERS }}
          cache-on-failure: true
      - run: .ci/run
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: failure
          path: |
            target/found
            target/logs
            target/screenshots

  # The README's two commands, with the compiler that a new user gets.
  other-systems:
    env:
      RUSTUP_TOOLCHAIN: stable
    strategy:
      fail-fast: false
      matrix:
        system: [macos-15, windows-2025]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: rustup toolchain install ${{ env.RUSTUP_TOOLCHAIN }} --profile minimal --no-self-update
      - uses: Swatinem/rust-cache@v2
        with:
          key: ${{ hashFiles('Trunk.toml', 'xtask/src/tools/program.rs') }}
          cache-directories: ${{ env.TOOL_FOLDERS }}
          cache-on-failure: true
      - run: cargo test --no-fail-fast
      - run: cargo xtask test --only serve
        if: ${{ !cancelled() }}
