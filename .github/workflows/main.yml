name: Test and publish

on:
  push:
    branches: [main]
  pull_request:

env:
  # Lints and sizes fail the tests only here, so the compiler changes only on purpose.
  RUSTUP_TOOLCHAIN: 1.95.0

jobs:
  other-systems:
    strategy:
      fail-fast: false
      matrix:
        system: [macos-latest, windows-latest]
    runs-on: ${{ matrix.system }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - run: rustup toolchain install ${{ env.RUSTUP_TOOLCHAIN }} --profile minimal --no-self-update
      - uses: Swatinem/rust-cache@v2
      - run: cargo test --no-fail-fast

  test:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    env:
      # Previews of links need the full address.
      RAFTARIUM_ADDRESS: https://${{ github.repository_owner }}.github.io/${{ github.event.repository.name }}/
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 20
      - run: rustup toolchain install ${{ env.RUSTUP_TOOLCHAIN }} --profile minimal --component clippy,rustfmt --no-self-update
      # The runner has Chrome.
      - run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends webkit2gtk-driver xvfb libclang-dev
      - uses: Swatinem/rust-cache@v2
      - run: cargo test --no-fail-fast
      - run: cargo xtask test --after-cargo-test
        if: ${{ !cancelled() }}
      - run: cargo xtask test --slow
        if: ${{ !cancelled() }}
      # The slow tests have built the page.
      - if: github.ref == 'refs/heads/main'
        uses: actions/upload-pages-artifact@v5
        with:
          path: dist

  publish:
    if: github.ref == 'refs/heads/main'
    needs: test
    runs-on: ubuntu-latest
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
