/** Methods for replay files, both in the data folder and opened from elsewhere. */
import { z } from 'zod'
import { titled, uncheckedSchema } from '../protocol/schemas.ts'
import { type Replay, replayCharacters } from '../replay/replay.ts'
import { at } from './history.ts'

/**
 * The name of a saved replay. Orrery names replays by fingerprint and appends a number if two
 * different replays share one. Files that the user adds can have any name.
 */
const file = z.string().regex(/^[^./\\:\p{Cc}][^/\\:\p{Cc}]{0,200}\.orrery$/u)
const text = z.string().max(replayCharacters)

export const isReplayFile = (name: string): boolean => file.safeParse(name).success

const savedReplay = titled('KeptReplay', {
  file,
  lab: z.string(),
  variant: z.string(),
  scenario: z.string(),
  seed: z.number(),
  /** True if the run overrides the variant's code. */
  edited: z.boolean(),
  faults: z.int(),
  events: z.int(),
  fingerprint: z.string(),
  savedAtMs: z.number(),
})
export type KeptReplay = z.infer<typeof savedReplay>

const openedReplay = titled('GivenReplay', { name: z.string(), text: z.string() })
/** A replay file that was opened from the operating system or the command line. */
export type GivenReplay = z.infer<typeof openedReplay>

export const replayMethods = {
  replayText: {
    params: z.strictObject({ run: z.int(), rows: z.array(z.string().max(100)) }),
    result: z.object({ name: z.string(), text: z.string() }),
    says: 'A finished run of this window as the text of a replay file, with the rows given.',
  },
  keepReplay: {
    params: z.strictObject({ text }),
    result: z.object({ file }),
    says: 'Keeps a replay file in the data folder; answers when it is on the disk.',
  },
  keptReplays: {
    params: z.strictObject({}),
    result: z.object({ replays: z.array(savedReplay), unread: z.array(z.string()) }),
    says: 'Kept replay files, the last first, and the names of those that could not be read.',
  },
  readReplay: {
    params: z.union([z.strictObject({ text }), z.strictObject({ file }), z.strictObject({ at })]),
    result: z.object({ replay: uncheckedSchema<Replay>('Replay'), labChanged: z.boolean() }),
    says: 'What a replay file, or a run of another day, says, checked against the lab; a sentence of why it can’t be run.',
  },
  takeReplay: {
    params: z.strictObject({}),
    result: z.object({ replay: openedReplay.nullable() }),
    says: 'The next replay file that was opened outside the window; to one window, once.',
  },
  removeReplay: {
    params: z.strictObject({ file }),
    result: z.object({ text: z.string() }),
    says: 'Removes a kept replay file and answers its text, so that it can be kept again.',
  },
}
