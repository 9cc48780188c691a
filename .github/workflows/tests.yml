# Runs the static checks and the full suite. The first shard has the linter, the type checker, and
# Knip. A missing server or a substitute for Electron is an error, so that no test passes by default.
name: tests
on:
  pull_request:
  push:
    branches: [main]
  workflow_call:
permissions:
  contents: read
concurrency:
  group: tests-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}
jobs:
  shard:
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      # The tests of released labs and data read earlier commits.
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - uses: actions/setup-python@v7
        with:
          python-version: '3.15'
      - uses: actions/setup-go@v7
        with:
          go-version: '1.27'
          cache-dependency-path: '**/go.sum'
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - name: Install Maven 3.10 with the runner's Maven
        run: |
          mvn --batch-mode --quiet org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy \
            -Dartifact=org.apache.maven:apache-maven:3.10.3:tar.gz:bin -DoutputDirectory="$RUNNER_TEMP"
          tar -xzf "$RUNNER_TEMP/apache-maven-3.10.3-bin.tar.gz" -C "$RUNNER_TEMP"
          echo "$RUNNER_TEMP/apache-maven-3.10.3/bin" >>"$GITHUB_PATH"
      - uses: mamba-org/setup-micromamba@v3
      - name: Permit Chromium's sandbox
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - run: sudo apt-get update && sudo apt-get install -y bubblewrap rabbitmq-server python3-pika xdotool xvfb
      - run: .ci/run --full --shard ${{ matrix.shard }}/${{ strategy.job-total }}
        env:
          ORRERY_STRICT: '1'
      - uses: actions/upload-artifact@v7
        if: ${{ failure() }}
        with:
          name: logs-${{ matrix.shard }}
          path: |
            out/test-logs
            test-results
  # A branch protection rule needs only this job, whatever the number of shards.
  passed:
    if: ${{ always() }}
    needs: shard
    runs-on: ubuntu-latest
    steps:
      - run: test ${{ needs.shard.result }} = success
