name: Soak
on:
  schedule: [{ cron: "17 2 * * *" }]
  workflow_dispatch:
permissions: { contents: read }
concurrency: soak
jobs:
  soak:
    runs-on: ubuntu-latest
    # The setup script installs Debian's browser packages.
    container: { image: "node:26-bookworm", options: --init --ipc=host }
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v6
      - run: npm ci
      - run: npm run setup
      - run: npm run test:soak
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: reports-soak
          path: |
            reports
            test-results
