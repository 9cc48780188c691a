/**
 * `node write-release-page.mjs [FOLDER]` writes `release.md` and `SHA256SUMS`, which list
 * the downloads in the folder with their platforms and checksums.
 */
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'

const root = fileURLToPath(new URL('../..', import.meta.url))

/**
 * The platform description for each file extension.
 * @type {readonly (readonly [extension: string, platform: string])[]}
 */
const platforms = [
  ['.deb', 'Debian 12, Ubuntu 22.04, or later: run `sudo apt install ./FILE`'],
  ['.tar.gz', 'Other Linux systems: unpack it, and run `orrery/orrery`'],
  ['-arm64.dmg', 'macOS on Apple silicon (untested)'],
  ['.dmg', 'macOS on Intel (untested)'],
  ['.exe', 'Windows (untested)'],
  ['.tgz', 'Any system with Node.js 26 or later: run `npm install FILE`, then `npx orrery`'],
]

/**
 * Returns the name, platform, size, and checksum of each download in a folder.
 * @param {string} folder
 */
function listDownloads(folder) {
  return readdirSync(folder)
    .sort()
    .flatMap((name) => {
      const [, platform] = platforms.find(([extension]) => name.endsWith(extension)) ?? []
      if (platform === undefined) return []
      const bytes = readFileSync(path.join(folder, name))
      const sum = createHash('sha256').update(bytes).digest('hex')
      return [{ name, platform, sizeMb: Math.max(1, Math.round(bytes.length / 1_000_000)), sum }]
    })
}

/**
 * Writes both files and returns the checksums in the format of `sha256sum`.
 * @param {string} folder
 */
export function writeReleasePage(folder) {
  const { version, description } = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8'))
  const files = listDownloads(folder)
  const sums = files.map(({ name, sum }) => `${sum}  ${name}\n`).join('')
  const rows = files.map(
    ({ name, platform, sizeMb }) => `| \`${name}\` | ${platform} | ${sizeMb} MB |\n`,
  )
  const page = `# Orrery ${version}

${description}

| File | Platform | Size |
|---|---|---|
${rows.join('')}
After installation, Orrery needs no account or network connection.
If an installer is not signed, your system asks you to confirm that you trust it.

The Linux packages have been tested only on Debian 12 (x64). If your system restricts user namespaces, as Ubuntu 23.10 and later do, use
the \`.deb\`, which sets up Chromium's sandbox. \`docs/learn/installing.md\` covers upgrading, uninstalling, and troubleshooting.

To verify a download, run \`sha256sum --check --ignore-missing SHA256SUMS\`. On macOS or Windows,
compare the output of \`shasum -a 256\` or \`Get-FileHash\` with these checksums:

\`\`\`
${sums}\`\`\`
`
  writeFileSync(path.join(folder, 'SHA256SUMS'), sums)
  writeFileSync(path.join(folder, 'release.md'), page)
  return sums
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  process.stdout.write(writeReleasePage(path.resolve(process.argv[2] ?? path.join(root, 'dist'))))
}
