/** `npm run figures -- LAB [MOMENT…]` saves pictures of a lab's figures to `out/figures`. */
import path from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { build } from 'rolldown'

const root = path.dirname(path.dirname(fileURLToPath(import.meta.url)))
const file = path.join(root, 'out', 'figures', 'save-figure-shots.mjs')

await build({
  input: path.join(root, 'tests', 'figures', 'save-figure-shots.ts'),
  platform: 'node',
  external: (id) => !id.startsWith('.') && !path.isAbsolute(id),
  transform: { jsx: 'react-jsx' },
  output: { file, codeSplitting: false },
})
try {
  /** @type {{ saveFigureShots(root: string): Promise<void> }} */
  const { saveFigureShots } = await import(pathToFileURL(file).href)
  await saveFigureShots(root)
} catch (error) {
  console.error(error instanceof Error ? error.message : error)
  process.exit(2)
}
