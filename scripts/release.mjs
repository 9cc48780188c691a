/**
 * The release page: what there is to download, for which system, with its checksum.
 * `node scripts/release.mjs [FOLDER]` writes `release.md` and `SHA256SUMS` of all that lies there.
 */
import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'

const root = path.dirname(path.dirname(fileURLToPath(import.meta.url)))

/** By how a file's name ends. */
const kinds = [
  ['.AppImage', 'Linux, one file that runs: `chmod +x` it first'],
  ['.tar.gz', 'Linux, a folder to unpack'],
  ['.dmg', 'macOS'],
  ['.exe', 'Windows'],
  ['.tgz', 'any system with Node 20.19 or newer: `npm install FILE`, then `npx orrery`'],
]

/** What is given to others of a folder: each file's name, kind, size and checksum. */
function filesIn(folder) {
  return readdirSync(folder)
    .sort()
    .flatMap((name) => {
      const [, use] = kinds.find(([ending]) => name.endsWith(ending)) ?? []
      if (use === undefined) return []
      const bytes = readFileSync(path.join(folder, name))
      const sum = createHash('sha256').update(bytes).digest('hex')
      return [{ name, use, sizeMb: Math.max(1, Math.round(bytes.length / 1_000_000)), sum }]
    })
}

/** Writes both files, and answers the checksums as `sha256sum` reads them. */
export function writeRelease(folder) {
  const { version, description } = JSON.parse(readFileSync(path.join(root, 'package.json'), 'utf8'))
  const files = filesIn(folder)
  const sums = files.map(({ name, sum }) => `${sum}  ${name}\n`).join('')
  const rows = files.map(({ name, use, sizeMb }) => `| \`${name}\` | ${use} | ${sizeMb} MB |\n`)
  const page = `# Orrery ${version}

${description}

| file | for | size |
|---|---|---|
${rows.join('')}
It needs no account and no network once it is there. The installers are not signed: your system asks
whether you trust them.

What you downloaded is whole if \`sha256sum --check --ignore-missing SHA256SUMS\` says so (on macOS
\`shasum -a 256\`, on Windows \`Get-FileHash\`):

\`\`\`
${sums}\`\`\`
`
  writeFileSync(path.join(folder, 'SHA256SUMS'), sums)
  writeFileSync(path.join(folder, 'release.md'), page)
  return sums
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  process.stdout.write(writeRelease(path.resolve(process.argv[2] ?? path.join(root, 'dist'))))
}
