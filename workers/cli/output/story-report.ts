/** Prints the story of a failed check. */

import {
  describeRowWithCommits,
  formatStory,
  toActivityLetter,
} from '../../../app/analysis/story/format-story.ts'
import { type StoryRun, toStoryWitness } from '../../../app/analysis/story/story-input.ts'
import { tellStory } from '../../../app/analysis/story/tell-story.ts'
import { resolveVariantFiles } from '../../../app/model/lab/lab-files.ts'
import type { CheckResult, RunDoneReport, RunSpec } from '../../../app/model/protocol/run-types.ts'
import type { Story } from '../../../app/model/protocol/story-types.ts'
import { countRaceColumns } from '../../../app/model/protocol/story-types.ts'
import { formatTime } from '../../../app/model/trace/text/format-value.ts'
import { formatColumns } from './format-columns.ts'
import { wrapText } from './table.ts'
import type { Terminal } from './terminal.ts'

export function formatStorySection(terminal: Terminal, story: Story): string[] {
  const lines =
    countRaceColumns(story) > 0
      ? formatRace(story, terminal.width)
      : formatStory(story, (text, indent) => wrapText(text, terminal.width - indent - 2))
  return lines.flatMap((line) => {
    if (!line.startsWith(' ')) return ['', terminal.style('bold', line)]
    return line.includes(' ✗ ') ? terminal.style('red', line) : line
  })
}

type CheckedRun = Pick<StoryRun, 'trace' | 'client' | 'ownFiles'> & { done: RunDoneReport }

export function tellCheckStory(
  { lab, variant, code = {} }: RunSpec,
  { done, ...run }: CheckedRun,
  check: CheckResult,
): Story {
  const files = resolveVariantFiles(lab.files, variant) ?? {}
  const { shapes, changes } = done
  const ownFiles = run.ownFiles ?? Object.keys(code).filter((file) => code[file] !== files[file])
  const readFile = (file: string) => code[file] ?? files[file]
  return tellStory({ ...run, shapes, changes, ownFiles, readFile }, toStoryWitness(check))
}

export const formatCheckStory = (
  terminal: Terminal,
  spec: RunSpec,
  run: CheckedRun,
  check: CheckResult | undefined,
): string[] => (check ? formatStorySection(terminal, tellCheckStory(spec, run, check)) : [])

/** The rows that belong to no request, such as a crash, go in the column of the previous one. */
function formatRace(story: Story, width: number): string[] {
  const headings = Array.from({ length: countRaceColumns(story) }, (_, i) =>
    toActivityLetter(i + 1),
  )
  let column = 0
  const entries = story.rows.map((row) => {
    if (row.activity > 0) column = row.activity - 1
    const [first, ...commits] = describeRowWithCommits(row)
    const sign = /fault|harm/.test(row.kind) ? '✗' : '·'
    return { column, paragraphs: [`${formatTime(row.atMs * 1_000)} ${sign} ${first}`, ...commits] }
  })
  const title = story.subject ? `History of ${story.subject}` : 'History'
  return [title, ...formatColumns(headings, entries, width)]
}
