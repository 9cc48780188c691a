/** Writes the PostgreSQL image: `node image.cli.js <file>`. */
import { writeFileSync } from 'node:fs'
import { buildPostgresImage } from './build-startup-image.ts'

const [, , file] = process.argv
if (file === undefined) {
  process.stderr.write('Usage: node image.cli.js <file>\n')
  process.exit(2)
}
writeFileSync(file, await buildPostgresImage())
process.exit(0)
