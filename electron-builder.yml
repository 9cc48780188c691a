# Configures the installers that `npm run package` builds.
appId: app.orrery.desktop
productName: Orrery
copyright: MIT License
directories:
  output: dist
  buildResources: resources
files:
  - out/**
  - package.json
  - '!out/.*'
  - '!out/types'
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
      - '!**/*.mjs'
  # `npm run package` creates this folder.
  - from: dist/postgresql
    to: postgresql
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
# The macOS and Windows installers register the association. On Linux, only the desktop entry of the
# AppImage has it.
fileAssociations:
  - ext: orrery
    name: Orrery run
    description: Replay of an Orrery lab run
    mimeType: application/x-orrery
    role: Viewer
linux:
  target: [AppImage, tar.gz]
  category: Education
  icon: icon.png
  synopsis: An offline app for studying system architecture
mac:
  # Each architecture is built on its own machine, because PostgreSQL is included.
  target: [dmg]
  artifactName: ${productName}-${version}-${arch}.${ext}
  # An ad hoc signature covers the bundled programs. The hardened runtime would reject their libraries.
  identity: '-'
  hardenedRuntime: false
  category: public.app-category.education
  icon: icon.png
win:
  target: [nsis]
  icon: icon.png
nsis:
  # electron-builder supports file associations only in an installation for all users.
  perMachine: true
