/** Calls about kept runs: replay files in the data folder, or from wherever the reader has them. */
import { z } from 'zod'
import { titled, trusted } from '../protocol/schemas.ts'
import { type Replay, replayCharacters } from '../replay/replay.ts'
import { at } from './history.ts'

/**
 * A kept run's file. Those kept here are called by their fingerprint, with a number where two that
 * differ have the same; those the reader puts there, as they like.
 */
const file = z.string().regex(/^[^./\\:\p{Cc}][^/\\:\p{Cc}]{0,200}\.orrery$/u)
const text = z.string().max(replayCharacters)

/** Whether a file of the folder can be asked for by its name. */
export const isReplayFile = (name: string): boolean => file.safeParse(name).success

const keptReplay = titled('KeptReplay', {
  file,
  lab: z.string(),
  variant: z.string(),
  scenario: z.string(),
  seed: z.number(),
  /** It has code of its own over the variant's. */
  edited: z.boolean(),
  faults: z.int(),
  events: z.int(),
  fingerprint: z.string(),
  savedAtMs: z.number(),
})
/** A kept run, as it is listed. */
export type KeptReplay = z.infer<typeof keptReplay>

const givenReplay = titled('GivenReplay', { name: z.string(), text: z.string() })
/** A replay file that the system handed over. */
export type GivenReplay = z.infer<typeof givenReplay>

/** The methods; see `methods`. */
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
    result: z.object({ replays: z.array(keptReplay), unread: z.array(z.string()) }),
    says: 'Kept replay files, the last first, and the names of those that could not be read.',
  },
  readReplay: {
    params: z.union([z.strictObject({ text }), z.strictObject({ file }), z.strictObject({ at })]),
    result: z.object({ replay: trusted<Replay>('Replay'), labChanged: z.boolean() }),
    says: 'What a replay file, or a run of another day, says, checked against the lab; a sentence of why it can’t be run.',
  },
  takeReplay: {
    params: z.strictObject({}),
    result: z.object({ replay: givenReplay.nullable() }),
    says: 'The next replay file that was opened outside the window; to one window, once.',
  },
  removeReplay: {
    params: z.strictObject({ file }),
    result: z.object({ text: z.string() }),
    says: 'Removes a kept replay file and answers its text, so that it can be kept again.',
  },
}
