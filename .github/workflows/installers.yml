# Tests the desktop shell on Electron and builds the installers on each supported operating system.
name: installers
on:
  workflow_dispatch:
  push:
    tags: ['v*']
permissions:
  contents: read
jobs:
  installers:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest, macos-15-intel, windows-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 24
          cache: npm
      - uses: mamba-org/setup-micromamba@v2
      - run: npm ci
      - run: npx install-electron
      - name: Test the desktop shell on Electron
        shell: bash
        run: |
          if [ "$RUNNER_OS" = Linux ]; then
            sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
          fi
          npx playwright test shell utility-process
      - run: npm run package
      - name: Test the packaged app
        shell: bash
        run: |
          # The app must use its own PostgreSQL, so the copy that it was made from is removed.
          rm -rf ~/.cache/orrery-programs ~/Library/Caches/orrery-programs ~/AppData/Local/orrery-programs
          rm -rf dist/postgresql
          export ORRERY_SYSTEM_POSTGRES=0
          if [ "$RUNNER_OS" = Linux ]; then
            sudo apt-get update
            sudo apt-get install -y ./dist/orrery_*.deb xdotool
            export ORRERY_PACKAGED_APP=/usr/bin/orrery
          else
            ORRERY_PACKAGED_APP="$(node -e "import('./scripts/packaging/unpacked-app.mjs').then((app) => console.log(app.getUnpackedProgram()))")"
            export ORRERY_PACKAGED_APP
          fi
          npx playwright test shell packaged --grep 'fingerprints|@packaged'
      - name: Keep the npm package of only one system, because the files have the same name
        if: runner.os != 'Linux'
        shell: bash
        run: rm dist/*.tgz
      - uses: actions/upload-artifact@v4
        with:
          name: ${{ matrix.os }}
          path: |
            dist/*.tgz
            dist/*.tar.gz
            dist/*.deb
            dist/*.dmg
            dist/*.exe
  # Creates one draft release with the installers that passed. A maintainer checks and publishes it.
  release:
    if: ${{ !cancelled() && github.ref_type == 'tag' }}
    needs: installers
    runs-on: ubuntu-latest
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v5
      - uses: actions/download-artifact@v5
        with:
          path: dist
          merge-multiple: true
      - run: node scripts/packaging/write-release-page.mjs dist
      - run: gh release create "$GITHUB_REF_NAME" --draft --notes-file dist/release.md dist/*
        env:
          GH_TOKEN: ${{ github.token }}
