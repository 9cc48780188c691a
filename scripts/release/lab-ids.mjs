/**
 * `npm run ids -- LAB` prints the IDs of a lab's released cards, predictions, and checks, and exits
 * with code 1 if any of them can no longer be found.
 *
 * `resources/released-ids/LAB.json` maps each released text to an ID, so that the lab does not have
 * to keep the old text. To reword or remove an item:
 *
 * 1. Run the command to print each released text with its ID.
 * 2. Reword the item and give it that ID. To use a better ID, also change the `id` of its entry in
 *    the table. Do not edit `text`. If you reword an option of a prediction, add `"options": {
 *    "<released text>": "<new text>" }` to its entry, so that saved answers still match it.
 * 3. If you remove an item, add `"retired": "<reason>"` to its entry. A prediction without `text`
 *    also needs `"question": "<last wording>"`. If you merge items, give their entries the same
 *    `id`.
 * 4. Run the command again. It lists every item that is still missing, and so does
 *    `tests/repository/released-ids.test.ts`.
 */
import { existsSync } from 'node:fs'
import path from 'node:path'
import { importSource, root } from '../import-source.mjs'

const patterns = path.join(root, 'patterns')
const [lab = '', ...rest] = process.argv.slice(2)

if (/^[a-z0-9]/.test(lab) && existsSync(path.join(patterns, lab, 'lab.ts')) && rest.length === 0) {
  /** @type {typeof import('./released-items.ts')} */
  const tables = await importSource('scripts/release/released-items.ts')
  const items = await tables.readLabItems(path.join(patterns, lab), importSource)
  const { lines, problems } = tables.describeReleasedIds(patterns, lab, items)
  process.stdout.write(`${lines.join('\n')}\n`)
  for (const problem of problems)
    process.stderr.write(`resources/released-ids/${lab}.json: ${problem}\n`)
  process.exitCode = problems.length === 0 ? 0 : 1
} else {
  process.stderr.write('Name one shipped lab. Usage: npm run ids -- LAB\n')
  process.exitCode = 2
}
