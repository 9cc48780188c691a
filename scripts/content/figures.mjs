/**
 * `npm run figures -- LAB [MOMENT…]` saves pictures of a lab's figures to `out/figures`, and
 * `npm run thumbnails -- [LAB…]` renews the pictures in the catalog.
 */
import path from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { build } from 'rolldown'

const root = fileURLToPath(new URL('../..', import.meta.url))
const savesThumbnails = process.argv[2] === '--thumbnails'
if (savesThumbnails) process.argv.splice(2, 1)
const [name, main] = savesThumbnails
  ? ['save-thumbnails', 'saveThumbnails']
  : ['save-figure-shots', 'saveFigureShots']
const file = path.join(root, 'out', 'figures', `${name}.mjs`)

await build({
  input: path.join(root, 'tests', 'figures', `${name}.ts`),
  platform: 'node',
  external: (id) => !id.startsWith('.') && !path.isAbsolute(id),
  transform: { jsx: 'react-jsx' },
  output: { file, codeSplitting: false },
})
try {
  await (await import(pathToFileURL(file).href))[main](root)
} catch (error) {
  console.error(error instanceof Error ? error.message : error)
  process.exit(2)
}
