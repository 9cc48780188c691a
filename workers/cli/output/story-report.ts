/** Prints the story of a failed check. */
import { resolveVariantFiles } from '../../../app/lab/lab-files.ts'
import type { CheckResult, RunDoneReport, RunSpec } from '../../../app/protocol/run-types.ts'
import type { Story } from '../../../app/protocol/story-types.ts'
import { formatStory } from '../../../app/story/format-story.ts'
import { type StoryRun, toStoryWitness } from '../../../app/story/story-input.ts'
import { tellStory } from '../../../app/story/tell-story.ts'
import { wrapText } from './table.ts'
import type { Terminal } from './terminal.ts'

export function formatStorySection(terminal: Terminal, story: Story): string[] {
  const lines = formatStory(story, (text, indent) => wrapText(text, terminal.width - indent - 2))
  return lines.flatMap((line) => {
    if (!line.startsWith(' ')) return ['', terminal.style('bold', line)]
    return line.includes(' ✗ ') ? terminal.style('red', line) : line
  })
}

export function formatCheckStory(
  terminal: Terminal,
  { lab, variant, code = {} }: RunSpec,
  { done, ...run }: Pick<StoryRun, 'trace' | 'client' | 'ownFiles'> & { done: RunDoneReport },
  check: CheckResult | undefined,
): string[] {
  if (check === undefined) return []
  const files = resolveVariantFiles(lab.files, variant) ?? {}
  const { shapes, changes } = done
  const ownFiles = run.ownFiles ?? Object.keys(code).filter((file) => code[file] !== files[file])
  const readFile = (file: string) => code[file] ?? files[file]
  const story = tellStory({ ...run, shapes, changes, ownFiles, readFile }, toStoryWitness(check))
  return formatStorySection(terminal, story)
}
