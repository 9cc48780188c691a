/**
 * Creates the `.deb` and the `.tar.gz` from the unpacked app. electron-builder's own targets would
 * download further tools, and its `.deb` requires a home page and an email address.
 */
import { execFileSync } from 'node:child_process'
import {
  chmodSync,
  copyFileSync,
  linkSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { gzipSync } from 'node:zlib'

const root = fileURLToPath(new URL('../..', import.meta.url))
/** @type {{ version: string }} */
const { version } = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8'))
const debianArchitecture = process.arch === 'x64' ? 'amd64' : process.arch
/** In a Debian version, a tilde sorts a prerelease before its release. */
const debianVersion = version.replace('-', '~')

/** Debian requires an address. The default is in a domain that is reserved for examples. */
const maintainer = `The Orrery authors <${process.env.DEBEMAIL || 'orrery@example.org'}>`

/** Debian 13 and Ubuntu 24.04 added the suffix `t64` to the names of these libraries. */
const renamedLibraries = [
  'libasound2',
  'libatk-bridge2.0-0',
  'libatk1.0-0',
  'libatspi2.0-0',
  'libcups2',
  'libglib2.0-0',
  'libgtk-3-0',
]

/** Electron links to the libraries, and `orrery serve` needs `ps`. */
const dependencies = [
  ...renamedLibraries.map((name) => `${name}t64 | ${name}`),
  ...['libc6 (>= 2.28)', 'libcairo2', 'libdbus-1-3', 'libexpat1', 'libgbm1', 'libgcc-s1'],
  ...['libnspr4', 'libnss3', 'libpango-1.0-0', 'libudev1', 'libx11-6', 'libxcb1'],
  ...['libxcomposite1', 'libxdamage1', 'libxext6', 'libxfixes3', 'libxkbcommon0', 'libxrandr2'],
  'procps',
]

/** The files outside the app's folder. Triggers of other packages update the desktop's caches. */
const systemFiles = {
  'usr/share/applications/orrery.desktop': 'resources/linux/orrery.desktop',
  'usr/share/mime/packages/orrery.xml': 'resources/linux/orrery.xml',
  'usr/share/icons/hicolor/scalable/apps/orrery.svg': 'resources/icon.svg',
  'usr/share/pixmaps/orrery.png': 'resources/icon.png',
  'usr/share/doc/orrery/copyright': 'LICENSE',
}

/** @param {number} sizeBytes */
const formatControlFile = (sizeBytes) => `Package: orrery
Version: ${debianVersion}
Architecture: ${debianArchitecture}
Maintainer: ${maintainer}
Installed-Size: ${Math.ceil(sizeBytes / 1024)}
Depends: ${dependencies.join(', ')}
Recommends: desktop-file-utils, hicolor-icon-theme, shared-mime-info, xdg-utils
Section: education
Priority: optional
Description: offline app for studying system architecture
 Each lab combines a lesson with a small simulated distributed system. You can
 edit its services, inject faults, and step through each run. The package
 includes the command line.
`

const changelog = `orrery (${debianVersion}) stable; urgency=medium

  * NEWS.gz lists the changes of each release.

 -- ${maintainer}  ${new Date().toUTCString().replace('GMT', '+0000')}
`

/** @param {string} folder */
const listEntries = (folder) =>
  readdirSync(folder, { recursive: true, encoding: 'utf8' }).map((name) => {
    const file = path.join(folder, name)
    return { name, file, stats: lstatSync(file) }
  })

/**
 * Lays out the contents of the `.deb` in an empty folder on the same file system as the app.
 * @param {string} app The unpacked app.
 * @param {string} folder
 */
export function stageDebianPackage(app, folder) {
  /** @param {string} name */
  const prepare = (name) => {
    mkdirSync(path.dirname(path.join(folder, name)), { recursive: true })
    return path.join(folder, name)
  }
  const sandbox = path.join('opt', 'orrery', 'chrome-sandbox')
  for (const { name, file, stats } of listEntries(app)) {
    const target = path.join('opt', 'orrery', name)
    // The sandbox is copied, so that the unpacked app does not get its setuid bit.
    if (!stats.isDirectory()) (target === sandbox ? copyFileSync : linkSync)(file, prepare(target))
  }
  for (const [target, source] of Object.entries(systemFiles))
    copyFileSync(path.join(root, source), prepare(target))
  for (const [target, text] of Object.entries({
    'usr/share/doc/orrery/changelog.gz': changelog,
    'usr/share/doc/orrery/NEWS.gz': readFileSync(path.join(root, 'CHANGELOG.md')),
    'usr/share/man/man1/orrery.1.gz': readFileSync(path.join(root, 'resources/linux/orrery.1')),
  }))
    writeFileSync(prepare(target), gzipSync(text, { level: 9 }))
  symlinkSync('/opt/orrery/orrery', prepare('usr/bin/orrery'))
  const sizeBytes = listEntries(folder).reduce((sum, { stats }) => sum + stats.size, 0)
  writeFileSync(prepare('DEBIAN/control'), formatControlFile(sizeBytes))
  // Every user must be able to read the files, whatever the umask of the build was.
  chmodSync(folder, 0o755)
  for (const { file, stats } of listEntries(folder))
    if (!stats.isSymbolicLink())
      chmodSync(file, stats.mode & 0o100 && !file.endsWith('.wasm') ? 0o755 : 0o644)
  // Chromium uses this helper where unprivileged user namespaces are unavailable.
  chmodSync(path.join(folder, sandbox), 0o4755)
}

/**
 * Writes the `.deb` next to the unpacked app.
 * @param {string} app
 */
function buildDebianPackage(app) {
  const dist = path.dirname(app)
  const file = path.join(dist, `orrery_${debianVersion}_${debianArchitecture}.deb`)
  const folder = mkdtempSync(path.join(dist, 'deb-'))
  try {
    stageDebianPackage(app, folder)
    // Zstandard is many times faster than xz. Debian 12 and Ubuntu 22.04 can read it.
    execFileSync('dpkg-deb', ['--root-owner-group', '-Zzstd', '-z6', '--build', folder, file])
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

/**
 * Writes the `.tar.gz`, which contains one folder named `orrery`, next to the unpacked app.
 * @param {string} app
 */
function buildArchive(app) {
  const file = path.join(path.dirname(app), `orrery-${version}-linux-${process.arch}.tar.gz`)
  execFileSync('tar', [
    ...['--create', `--file=${file}`, '--use-compress-program=gzip -3'],
    ...['--owner=0', '--group=0', '--mode=go=u-w', '--transform=s,^\\.,orrery,S'],
    ...[`--directory=${app}`, '.'],
  ])
}

/** @type {Readonly<Record<string, (app: string) => void>>} */
export const linuxPackageBuilders = { deb: buildDebianPackage, 'tar.gz': buildArchive }
