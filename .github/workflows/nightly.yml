name: Nightly
on:
  schedule:
    - cron: "23 1 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  all:
    runs-on: ubuntu-24.04
    timeout-minutes: 350
    strategy:
      fail-fast: false
      matrix:
        part: [tests, faults, scenarios-1, scenarios-2, scenarios-3, scenarios-4, image, machine]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          fetch-depth: 0
      - uses: ./.github/actions/tools
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" scripts/test --strict --seed "$GITHUB_RUN_NUMBER" --all ${{ matrix.part }}
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: logs-${{ matrix.part }}
          path: |
            target/*.log
            target/failover/report.md
            target/failover/**/*.log
            target/scenarios/**/*.log
            target/test-machine/*/*.log
            target/test-image/*.log
            target/test-image/*/*.log
            testing/fuzz/target/crash-*

  chaos:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" scripts/dev/build
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" scripts/dev/scenarios chaos --seed "$GITHUB_RUN_NUMBER"
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: logs-chaos
          path: |
            target/*.log
            target/failover/report.md
            target/failover/**/*.log
            target/scenarios/**/*.log
            testing/fuzz/target/crash-*

  mutations:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      - run: mvn -B package -pl broker -am -Pmutations -Dtest=DecisionTest -Dsurefire.failIfNoSpecifiedTests=false
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: mutations
          path: broker/target/pit-reports

  docker:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" scripts/dev/test-image --docker

  # The commands of docs/operating/containers.md. No other test pulls the published base images.
  compose:
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      - run: scripts/package
      - name: Start the nodes
        timeout-minutes: 10
        run: |
          docker compose up --build --detach
          until docker compose exec -T n1 healthcheck ready; do sleep 1; done
          until docker compose exec -T n1 tidemark cluster status; do sleep 1; done
          curl --fail --silent --show-error http://127.0.0.1:10923/health/ready
      - name: Attach a broker
        timeout-minutes: 10
        run: |
          docker compose --profile rocketmq up --build --detach
          until docker compose exec -T n1 tidemark brokers check broker-a; do sleep 1; done
      - if: failure()
        run: docker compose --profile rocketmq logs --no-color

  scan:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      - run: scripts/dev/scan
