# Runs on pull requests. pages.yml also calls it before every deployment.
name: CI

on:
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  # Together these run the same steps as `npm test -- all`.
  test:
    strategy:
      fail-fast: false
      matrix:
        steps: [types lint differential, unit, build browser, build published engines]
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: '26'
          cache: npm
      - run: npm ci
      # Ubuntu only packages Chromium as a snap.
      - if: contains(matrix.steps, 'build')
        run: npx playwright install --with-deps chromium
      - run: npm test -- ${{ matrix.steps }}

  build:
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-node@820762786026740c76f36085b0efc47a31fe5020 # v7.0.0
        with:
          node-version: '26'
          cache: npm
      - run: npm ci
      - name: Build the site and the package
        run: npm pack
      - name: Install and run the package
        shell: bash
        run: |
          mkdir "$RUNNER_TEMP/install"
          mv time-delay-priority-*.tgz "$RUNNER_TEMP/install/package.tgz"
          cd "$RUNNER_TEMP/install"
          npm install ./package.tgz
          npm exec --no -- time-delay-priority --version
