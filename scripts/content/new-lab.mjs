/**
 * `npm run pattern:new <id>` creates a lab by copying the template and setting its title. It exits
 * with code 2 if the ID is missing, invalid, or already in use.
 */
import { cpSync, existsSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'

/**
 * Converts an ID such as `message-queue` to a title such as `Message queue`.
 * @param {string} id
 */
function formatTitle(id) {
  const words = id.replaceAll('-', ' ')
  return words.charAt(0).toUpperCase() + words.slice(1)
}

/**
 * Returns an error message if a new lab cannot have this ID, or undefined if it can.
 * @param {string} folder
 * @param {string} id
 */
function validateId(folder, id) {
  if (id === '') return 'The lab ID is missing. Example: npm run pattern:new message-queue'
  if (!/^[a-z][a-z0-9]*(-[a-z0-9]+)*$/.test(id))
    return `"${id}" is not a valid lab ID. Use lowercase words separated by single hyphens, such as message-queue.`
  if (existsSync(join(folder, id)))
    return `The lab "${id}" already exists. Choose another ID, or edit patterns/${id}.`
  return undefined
}

/**
 * @param {string} folder The folder that contains the labs.
 * @param {string} id
 */
function createLab(folder, id) {
  const path = join(folder, id)
  cpSync(join(folder, '../resources/templates/lab'), path, { recursive: true })
  rmSync(join(path, 'record.json'))
  const note = join(path, 'note.md')
  const text = readFileSync(note, 'utf8')
  writeFileSync(
    note,
    text.replace(/^title: .*$/m, () => `title: ${formatTitle(id)}`),
  )
}

if (import.meta.url === pathToFileURL(realpathSync(process.argv[1] ?? '.')).href) {
  const folder = fileURLToPath(new URL('../../patterns', import.meta.url))
  const id = process.argv[2] ?? ''
  const errorMessage = validateId(folder, id)
  if (errorMessage) {
    console.error(errorMessage)
    process.exit(2)
  }
  createLab(folder, id)
  console.log(`Created patterns/${id}. To run it, use: npm run orrery -- run ${id}`)
  console.log('For the next steps, see docs/author/writing-labs.md.')
}
