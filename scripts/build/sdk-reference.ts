/** Derives the app's SDK reference from the SDK's declarations and from the manuals. */
import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import type { Plugin } from 'vite'
import { inlineViewDeclarations } from '../../app/model/sdk/inline-view-declarations.ts'
import type { ReferenceEntry } from '../../renderer/panes/sdk-reference/reference-entry.ts'

/** The manuals in `docs/` that an author of services and labs needs. */
const manuals = [
  'reference/services',
  'author/lab-definitions',
  'author/checks',
  'reference/libraries',
  'reference/http',
  'reference/pg',
  'reference/amqplib',
  'reference/kafkajs',
  'reference/components',
  'author/exercises',
  'author/lessons',
]

const getManualPath = (name: string): string => `docs/${name}.md`

const docComment = String.raw`\/\*\*(?:(?!\*\/)[\s\S])*\*\/`
/** Matches a section marker, or an export that continues until the next unindented statement. */
const topLevelPattern = new RegExp(
  String.raw`^\/\/ -{4} (.+?) -+$|^(?:(${docComment})\n)?export (\w+ (\w+).*(?:\n+[ )}>\]].*)*)`,
  'gm',
)
const memberPattern = new RegExp(String.raw`(${docComment})\s*(?:readonly )?(\w+)`, 'g')

function convertComment(comment: string, names: ReadonlySet<string>): string {
  return comment
    .slice('/**'.length, -'*/'.length)
    .replace(/^ *\* ?/gm, '')
    .trim()
    .replace(/\{@link\s+([\w.]+)\}/g, (_, name: string) =>
      names.has(name) ? `[\`${name}\`](#${name})` : `\`${name}\``,
    )
}

/** Returns one entry for each export. The overloads of a function share an entry. */
function extractDeclarations(source: string): ReferenceEntry[] {
  const matches = [...source.matchAll(topLevelPattern)]
  const names = new Set(matches.flatMap((match) => match[4] ?? []))
  const entries = new Map<string, ReferenceEntry>()
  let group = 'General'
  for (const [, section, comment, declaration = '', name = ''] of matches) {
    if (section !== undefined) {
      group = section
      continue
    }
    const signature = declaration.replace(new RegExp(String.raw`\s*${docComment}`, 'g'), '')
    const members = [...declaration.matchAll(memberPattern)].map(
      ([, memberComment, member]) =>
        `### \`${member}\`\n\n${convertComment(memberComment!, names)}`,
    )
    const related = [...new Set(signature.match(/\b[A-Z]\w+/g))]
      .filter((type) => type !== name && names.has(type))
      .map((type) => `[\`${type}\`](#${type})`)
    const parts = [
      entries.get(name)?.markdown,
      comment && convertComment(comment, names),
      `\`\`\`ts\n${signature}\n\`\`\``,
      related.length > 0 && `See also: ${related.join(', ')}`,
      ...members,
    ]
    const markdown = parts.filter(Boolean).join('\n\n')
    entries.set(name, { id: name, kind: 'api', title: name, group, markdown })
  }
  return [...entries.values()]
}

/** Returns the anchor that GitHub gives a heading. */
const toAnchor = (heading: string): string =>
  heading
    .toLowerCase()
    .replace(/[^\w -]/g, '')
    .replaceAll(' ', '-')

/** Splits a manual at its level-2 headings, and records the entry that contains each heading. */
function splitManual(name: string, text: string, idByLink: Map<string, string>): ReferenceEntry[] {
  const sections: { id: string; title: string; lines: string[] }[] = []
  let isInCode = false
  for (const line of text.split('\n')) {
    if (line.startsWith('```')) isInCode = !isInCode
    const [, marks = '', heading = ''] = (!isInCode && /^(#+) (.+)/.exec(line)) || []
    if (marks === '#' || marks === '##') {
      const id = marks === '#' ? `${name}.md` : `${name}.md/${toAnchor(heading)}`
      sections.push({ id, title: heading.replaceAll('`', ''), lines: [] })
    } else sections.at(-1)!.lines.push(line)
    if (marks !== '') idByLink.set(`${name}.md#${toAnchor(heading)}`, sections.at(-1)!.id)
  }
  idByLink.set(`${name}.md`, `${name}.md`)
  const group = sections[0]!.title
  return sections
    .map(({ id, title, lines }): ReferenceEntry => {
      return { id, kind: 'guide', title, group, markdown: lines.join('\n').trim() }
    })
    .filter(({ markdown }) => markdown !== '')
}

/** Returns the API entries, followed by the sections of the manuals. */
export function buildSdkReference(root: string): ReferenceEntry[] {
  const read = (file: string) =>
    readFileSync(path.join(root, file), 'utf8').replaceAll('\r\n', '\n')
  const idByLink = new Map<string, string>()
  // An entry's ID has no folder, because the names of the manual's files are unique.
  const sections = manuals.flatMap((name) =>
    splitManual(path.basename(name), read(getManualPath(name)), idByLink),
  )
  // A link to a file outside the reference keeps its relative address, which renders as plain text.
  const linked = sections.map((entry) => {
    const file = entry.id.split('/')[0]!
    const markdown = entry.markdown.replace(/\]\(([^)\s]+)\)/g, (link, target: string) => {
      const id = idByLink.get(target.startsWith('#') ? file + target : path.basename(target))
      return id === undefined ? link : `](#${id})`
    })
    return { ...entry, markdown }
  })
  const declarations = inlineViewDeclarations((file) => read(`app/model/sdk/${file}`))
  return [...extractDeclarations(declarations), ...linked]
}

const moduleId = 'virtual:sdk-reference'

/** Provides the reference as the export `entries` of `virtual:sdk-reference`. */
export function sdkReferencePlugin(root: string): Plugin {
  const views = readdirSync(path.join(root, 'app/model/sdk/views')).map(
    (name) => `app/model/sdk/views/${name}`,
  )
  const inputs = ['app/model/sdk/orrery.d.ts', ...views, ...manuals.map(getManualPath)].map(
    (file) => path.join(root, file),
  )
  return {
    name: 'sdk-reference',
    api: { inputs },
    resolveId: (id) => (id === moduleId ? `\0${moduleId}` : null),
    load(id) {
      if (id !== `\0${moduleId}`) return null
      for (const file of inputs) this.addWatchFile(file)
      return `export const entries = ${JSON.stringify(buildSdkReference(root))}`
    },
  }
}
