name: Test
on:
  push:
    branches: [main]
  pull_request:
  workflow_call:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        java: [17, 21, 25]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
        with:
          java: ${{ matrix.java }}
      # Root may install tools, and create mounts and network namespaces.
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" scripts/dev/lint --strict
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" scripts/test --strict
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: logs-${{ matrix.java }}
          path: |
            target/*.log
            target/failover/report.md
            target/failover/**/*.log
            target/scenarios/**/*.log
            testing/fuzz/target/crash-*
