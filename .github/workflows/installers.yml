# Builds the installers and runs the tests on each supported operating system.
# To sign, add the secrets WINDOWS_CERTIFICATE and MACOS_CERTIFICATE (PKCS #12 in Base64), each with
# a …_PASSWORD. To notarize, add APPLE_ID, APPLE_APP_SPECIFIC_PASSWORD, and APPLE_TEAM_ID.
name: installers
on:
  workflow_dispatch:
  push:
    branches: [main]
    tags: ['v*']
permissions:
  contents: read
jobs:
  # A release is built only after the full suite has passed.
  full-suite:
    if: github.ref_type == 'tag'
    uses: ./.github/workflows/tests.yml
  installers:
    needs: full-suite
    if: ${{ !cancelled() && needs.full-suite.result != 'failure' }}
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, macos-15-intel, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - name: Permit Chromium's sandbox
        if: runner.os == 'Linux'
        run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      - name: Build the installers, and sign them if the secrets exist
        id: package
        run: npm run package
        env:
          CSC_LINK: ${{ secrets[format('{0}_CERTIFICATE', runner.os)] }}
          CSC_KEY_PASSWORD: ${{ secrets[format('{0}_CERTIFICATE_PASSWORD', runner.os)] }}
          APPLE_ID: ${{ secrets.APPLE_ID }}
          APPLE_APP_SPECIFIC_PASSWORD: ${{ secrets.APPLE_APP_SPECIFIC_PASSWORD }}
          APPLE_TEAM_ID: ${{ secrets.APPLE_TEAM_ID }}
      # The upload precedes the tests, so that a failure or a timeout leaves the installers.
      - uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.os }}
          # The npm package has the same name on every system.
          path: |
            ${{ runner.os == 'Linux' && 'dist/*.tgz' || '' }}
            dist/*.tar.gz
            dist/*.deb
            dist/*.dmg
            dist/*.exe
      - name: Open the app with npm start, which downloads Electron
        id: electron
        if: ${{ !cancelled() }}
        run: ${{ runner.os == 'Linux' && 'xvfb-run -a' || '' }} node scripts/test/test-start.mjs
      - run: npm test
        if: ${{ !cancelled() && steps.electron.outcome == 'success' }}
      - run: npx playwright test shell utility-process
        if: ${{ !cancelled() && steps.electron.outcome == 'success' }}
      - name: Test the packaged app
        if: ${{ !cancelled() && steps.package.outcome == 'success' }}
        shell: bash
        run: |
          if [ "$RUNNER_OS" = Linux ]; then
            sudo apt-get update
            sudo apt-get install -y ./dist/orrery_*.deb xdotool
            export ORRERY_PACKAGED_APP=/usr/bin/orrery
          else
            ORRERY_PACKAGED_APP="$(node -e "import('./scripts/packaging/unpacked-app.mjs').then((app) => console.log(app.getUnpackedProgram()))")"
            export ORRERY_PACKAGED_APP
          fi
          npx playwright test shell packaged --grep 'fingerprints|@packaged'
  # Creates one draft release, even if a test failed on one system. A maintainer publishes it.
  release:
    if: ${{ !cancelled() && needs.full-suite.result == 'success' }}
    needs: [full-suite, installers]
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          path: dist
          merge-multiple: true
      - run: node scripts/packaging/write-release-page.mjs dist
      - run: gh release create "$GITHUB_REF_NAME" --draft --notes-file dist/release.md dist/*
        env:
          GH_TOKEN: ${{ github.token }}
