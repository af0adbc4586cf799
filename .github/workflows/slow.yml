name: Slow tests

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

env:
  # The same compiler as in main.yml.
  RUSTUP_TOOLCHAIN: 1.100.1

jobs:
  # The steps of a job share a build. A test of xtask checks that no slow step is missing.
  slow:
    strategy:
      fail-fast: false
      matrix:
        options:
          - --slow --only clippy,doc,msrv,peers
          - --slow --only native,swarm
          - --slow --only semver,projects
          # With --all, the quick files also run on the release builds.
          - --all --only npm,environments
          - --all --only page,site,weight,browser
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          # The steps `semver` and `projects` need the commit of the last release.
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: rustup toolchain install ${{ env.RUSTUP_TOOLCHAIN }} --profile minimal --component clippy --no-self-update
      - run: sudo apt-get update && sudo apt-get install --yes --no-install-recommends fonts-wqy-microhei webkit2gtk-driver xvfb libclang-dev
      # Only the tools, because the builds of five jobs would push the caches of main.yml out of the repository's quota.
      - uses: Swatinem/rust-cache@v2
        with:
          key: ${{ strategy.job-index }}-${{ hashFiles('Trunk.toml', 'xtask/src/tools/program.rs') }}
          cache-targets: false
          cache-directories: ~/.cache/raftarium
          cache-on-failure: true
      - run: cargo xtask test ${{ matrix.options }}
      - uses: actions/upload-artifact@v7
        if: failure()
        with:
          name: failure-${{ strategy.job-index }}
          path: |
            target/found
            target/logs
            target/screenshots

  # Replays the test scripts of etcd's Raft library on our core. The commit is fixed, so that only our changes can fail.
  conformance:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/checkout@v7
        with:
          repository: etcd-io/raft
          ref: cdfbeed3149e6dd1c7881853d8ed5993ffcd6be2
          path: target/etcd-raft
          persist-credentials: false
          # The test takes every file in `quorum` and `confchange` for a script, so their Go files must stay away.
          sparse-checkout-cone-mode: false
          sparse-checkout: |
            /testdata/
            /confchange/testdata/
            /quorum/testdata/
      - run: rustup toolchain install ${{ env.RUSTUP_TOOLCHAIN }} --profile minimal --no-self-update
      - run: cargo test --package raftarium-tests --test conformance
        env:
          RAFTARIUM_CONFORMANCE: ${{ github.workspace }}/target/etcd-raft
