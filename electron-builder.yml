# Configures the app that `npm run package` builds, and its installers for macOS and Windows.
appId: app.orrery.desktop
copyright: Copyright (c) 2026 The Orrery authors
artifactName: ${productName}-${version}-${arch}.${ext}
directories:
  output: dist
  buildResources: resources
# Chromium's own text is included only for the languages in renderer/base/i18n.
electronLanguages: [de, en]
# No dependency has native code.
npmRebuild: false
files:
  # The other files in `out` are the build's records and the output of the tests.
  - out/{libraries,main,postgres,preload,renderer,workers}/**
  - package.json
  - '!node_modules/**/*.{map,d.cts,d.mts}'
  # The app loads none of these copies and adapters.
  - '!node_modules/amaro/lib'
  - '!node_modules/@electric-sql/pglite/dist/node-postgres'
  - '!node_modules/zod/{src,**/*.cjs}'
asar: true
# Lab processes, worker threads, and their imports are unpacked, because some platforms cannot start
# a thread from an archive. Without package.json, Node.js would load these files as CommonJS.
asarUnpack:
  - package.json
  - out/workers/**
  - out/libraries/**
  - out/postgres/**
  - node_modules/**
extraResources:
  - from: patterns
    to: patterns
    filter:
      - '**/*'
      - '!tsconfig.json'
      - '!*/{*.webp,record.json}'
  - from: resources
    to: resources
    filter:
      - '**/*'
      - '!{linux,windows,icon.*}'
  - from: docs/reference/simulation.md
    to: docs/reference/simulation.md
electronFuses:
  runAsNode: false
  # Orrery uses no cookies, and cookie encryption would prompt the user for keychain access.
  enableCookieEncryption: false
  enableNodeOptionsEnvironmentVariable: false
  enableNodeCliInspectArguments: false
  enableEmbeddedAsarIntegrityValidation: true
  onlyLoadAppFromAsar: true
  loadBrowserProcessSpecificV8Snapshot: false
  grantFileProtocolExtraPrivileges: false
  resetAdHocDarwinSignature: true
# On Linux, the files in resources/linux register the association.
fileAssociations:
  - ext: orrery
    name: Orrery run
    description: Replay of an Orrery lab run
    mimeType: application/x-orrery
    role: Viewer
linux:
  # scripts/packaging/linux-packages.mjs creates the .deb and the .tar.gz from this folder.
  target: [dir]
  # The name `orrery` belongs to the launcher.
  executableName: orrery-bin
  extraFiles:
    - from: resources/linux/orrery
      to: orrery
  icon: icon.png
mac:
  target: [dmg]
  # With an ad hoc signature, the hardened runtime would reject the bundled libraries.
  # `npm run package` enables it if there is a certificate.
  hardenedRuntime: false
  category: public.app-category.education
  icon: icon.png
win:
  target: [nsis]
  extraFiles:
    - from: resources/windows/orrery.cmd
      to: orrery.cmd
  icon: icon.png
nsis:
  include: resources/windows/installer.nsh
  # The user chooses between an installation for all users and one without administrator rights.
  oneClick: false
  perMachine: false
