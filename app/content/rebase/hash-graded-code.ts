/** Hashes the code that decides a grade, so that a hand-in file shows whether it has changed. */
import type { Node } from '@babel/types'
import { hashText } from '../../analysis/formats/text-hash.ts'
import type { LabFileMap } from '../../model/lab/lab-files.ts'
import { normalizeCode } from './normalize-code.ts'

const answerFields = ['answer', 'solution', 'alternatives', 'wrong']

const isAnswerField = (node: Node): boolean =>
  node.type === 'ObjectProperty' &&
  node.key.type === 'Identifier' &&
  answerFields.includes(node.key.name)

/** The lesson, the cards, the figures, comments, and formatting do not count. */
export function hashGradedCode(files: LabFileMap): string {
  const code = Object.keys(files)
    .filter((name) => /\.(ts|proto)$|\/(start|solution)\.patch$/.test(name) && name !== 'views.ts')
    .sort()
    .map((name) => [name, normalizeFile(name, files[name]!)])
  return hashText(JSON.stringify(code))
}

function normalizeFile(name: string, text: string): string {
  if (!name.endsWith('.ts')) return text.replaceAll('\r\n', '\n')
  // A teacher deletes these fields from the students' copy of a lab.
  return normalizeCode(text, name.endsWith('exercises.ts') ? isAnswerField : undefined)
}

/** Returns the hash of a lab, and that of the copy without solutions that a teacher hands out. */
export function listLabHashes(files: LabFileMap): string[] {
  const handedOut = Object.entries(files).filter(([name]) => !name.endsWith('/solution.patch'))
  return [files, Object.fromEntries(handedOut)].map(hashGradedCode)
}
