name: Release
on:
  push:
    tags: ["v*"]
permissions:
  contents: read
jobs:
  test:
    uses: ./.github/workflows/test.yml

  release:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    needs: test
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/tools
      - run: scripts/test-image
      - run: scripts/release "$GITHUB_REF_NAME" --upload
        env:
          GH_TOKEN: ${{ github.token }}
