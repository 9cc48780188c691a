import type { StoryWitness } from '../../../app/analysis/story/story-input.ts'
import { tellStory } from '../../../app/analysis/story/tell-story.ts'
import { usersService } from '../../../app/design/challenge/count-calls.ts'
import type { Story } from '../../../app/model/protocol/story-types.ts'
import { labStore } from '../../base/store/lab.ts'
import { getVariantFileText } from '../../base/store/variant-files.ts'
import type { RunState } from './run-state.ts'

/** A recording has its own histories, which do not need its events. */
export function tellRunStory(run: RunState, witness: StoryWitness): Story {
  const histories = Object.entries(run.recording?.histories ?? {})
  const recorded = histories.find(([check]) => check === witness.checkId)
  if (recorded) return recorded[1]
  const { contents } = labStore.get()
  const { reader: trace, shapes, changes, cover } = run
  const { code = {}, variant, exercise } = run.runRequest!
  const answered = contents?.summary.description?.exercises.find(({ id }) => id === exercise)
  const readFile = (file: string) =>
    code[file] ?? (contents ? getVariantFileText(contents, code, variant, file) : undefined)
  const ownFiles = answered?.editable ?? Object.keys(code)
  const client = contents?.challenge && usersService
  const lastEvent = cover?.row
  return tellStory({ trace, shapes, changes, readFile, ownFiles, client, lastEvent }, witness)
}
