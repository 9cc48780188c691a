/** Describes a section of a course in Markdown, for a question to a colleague or an assistant. */
import {
  fenceText,
  formatEvidence,
  formatHeadedParts,
  type RunEvidence,
} from '../../analysis/story/format-failure-markdown.ts'
import type { CodeExcerpt } from '../lesson/code-excerpts.ts'

const missingResultTexts = {
  unfinished:
    'The run has not finished, so this copy has no results. The numbers in the text are those that the course states.',
  predicted:
    'The results are omitted, because they would answer a prediction of this chapter that I have not answered yet.',
} as const

const findingTitles = [
  ['refusal', 'This is my previous run, because the latest could not start'],
  ['scenario', 'Scenario'],
  ['faults', 'Faults'],
  ['inputs', 'Inputs that I sent'],
  ['error', 'Error'],
  ['requests', 'Requests'],
  ['charts', 'Charts, over the whole run'],
  ['requirements', 'Requirements'],
] as const

export interface SectionRunResults extends RunEvidence {
  /** Markdown that names the scenario, the variant, and the settings. */
  readonly name: string
  /** A unified diff from the variant to the code that ran. It is empty if they are the same. */
  readonly patch: string
  /** Lines of plain text by their subject. */
  readonly findings: Partial<Record<(typeof findingTitles)[number][0], readonly string[]>>
}

export interface SectionReport {
  readonly title: string
  readonly course: string
  readonly chapter: string
  /** Markdown. */
  readonly text: string
  /** The Mermaid source of the section's diagram. */
  readonly diagram: string | null
  readonly code: (CodeExcerpt & { readonly variant: string }) | null
  /** The results, the reason that there are none, or null if the section has no run. */
  readonly run: SectionRunResults | keyof typeof missingResultTexts | null
}

function formatCode({ file, variant, lineNumbers, text }: SectionReport['code'] & {}): string {
  const [first, last] = [lineNumbers[0], lineNumbers.at(-1)]
  const lines = first === last ? `Line ${first}` : `Lines ${first} to ${last}`
  const language = file.split('.').at(-1)!
  return `${lines} of \`${file}\` in the variant \`${variant}\`:\n\n${fenceText(language, text)}`
}

function formatResults({ name, patch, findings, ...evidence }: SectionRunResults) {
  const groups = findingTitles.flatMap(([subject, title]) => {
    const lines = (findings[subject] ?? []).map((line) => `  ${line}`)
    return lines.length === 0 ? [] : [`${title}:`, ...lines].join('\n')
  })
  const code = patch === '' ? '' : ', with my change'
  return {
    'My change': fenceText('diff', patch),
    'What the run showed': [
      `Orrery simulated ${name}${code}.`,
      fenceText('text', groups.join('\n\n')),
    ].join('\n\n'),
    ...formatEvidence(evidence),
  }
}

export function formatSectionMarkdown(report: SectionReport): string {
  const { title, course, chapter, text, diagram, code, run } = report
  const source = `From the chapter “${chapter}” of the course “${course}” in Orrery, an app for studying system architecture.`
  const results =
    typeof run === 'string'
      ? { 'What the run showed': missingResultTexts[run] }
      : run && formatResults(run)
  const parts = formatHeadedParts({
    Diagram: diagram && fenceText('mermaid', diagram),
    Code: code && formatCode(code),
    ...results,
  })
  return `${[`# ${title}`, source, text, ...parts].join('\n\n')}\n`
}
