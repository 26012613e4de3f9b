name: Release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  test:
    uses: ./.github/workflows/test.yml

  image:
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      - run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" scripts/dev/test-image --docker

  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    needs: [test, image]
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      - run: scripts/dev/release "$GITHUB_REF_NAME" --upload
        env:
          GH_TOKEN: ${{ github.token }}
