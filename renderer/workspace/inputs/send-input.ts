/** Changes the inputs of the workspace, and repeats the run with them. */
import { listCredentials } from '../../../app/analysis/inputs/credential-replacer.ts'
import type { InputDraft } from '../../../app/analysis/inputs/recorded-inputs.ts'
import { userInputLimits } from '../../../app/model/protocol/input-limits.ts'
import type { InputResult } from '../../../app/model/protocol/user-inputs.ts'
import type { UserInput } from '../../../app/model/sdk/orrery.d.ts'
import { EventKind } from '../../../app/model/trace/format.ts'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { showError, showNotice } from '../../base/store/rpc-client-and-notices.ts'
import {
  type ActiveInput,
  getInputKey,
  listActiveInputs,
  saveInput,
  saveScenarioTraffic,
} from '../../base/store/saved-inputs.ts'
import { exitLessonFollowMode } from '../current-run/lesson-follow-mode.ts'
import { runStore } from '../current-run/run-store.ts'
import { startNextRun } from '../run-settings/start-and-stop-run.ts'
import { replaceCredentials } from './replace-credentials.ts'
import { sendStore } from './send-store.ts'

/** Most effects of an input, such as the next poll of a relay, occur within this time. */
const pauseMs = 500
/** A message that is retried forever has no last effect. */
const maxEffectMs = 2_500

const timerKinds = new Set<number>([EventKind.timer, EventKind.fire, EventKind.wake])

/** Returns undefined if the displayed run does not have the input. */
export function findInputResult(id: string): InputResult | undefined {
  const inputs = listActiveInputs()
  const own = inputs.find((it) => it.id === id)
  if (own === undefined) return undefined
  const isEqual = (input: UserInput) => getInputKey(input) === getInputKey(own.input)
  const position = inputs.filter(({ input }) => isEqual(input)).indexOf(own)
  return runStore.state.result?.inputs?.filter(isEqual)[position]
}

/** Returns a time after the input's response and after its other effects, such as retries. */
function getTimeAfterMs(id: string, { atMs }: UserInput): number {
  const { event = 0, latencyMs = 0 } = findInputResult(id)?.response ?? {}
  const { reader } = runStore.state
  let row = event > 0 ? reader.rowAt((atMs + maxEffectMs) * 1000) : 0
  // A timer that causes nothing, such as an unused timeout, is no effect.
  while (row > event && (reader.request(row) !== event || timerKinds.has(reader.kind(row)))) row--
  const lastEffectMs = row > event ? reader.time(row) / 1000 - atMs : 0
  return atMs + Math.ceil(Math.max(pauseMs, latencyMs, lastEffectMs + 1))
}

/**
 * Returns the playhead's time or, if the playhead has not moved, a time after the previous input.
 */
export function getNextInputMs(): number {
  const { hasPlayheadMoved, lastSent } = sendStore.get()
  const inputs = listActiveInputs()
  const previous = inputs.find(({ id }) => id === lastSent) ?? inputs.at(-1)
  if (previous !== undefined && !hasPlayheadMoved)
    return getTimeAfterMs(previous.id, previous.input)
  return Math.ceil(runStore.state.nowUs / 1000)
}

/** Runs the displayed code with the inputs, and shows the moment after the selected one. */
export async function runWithInputs(): Promise<void> {
  exitLessonFollowMode()
  const outcome = await startNextRun()?.ended
  const selected = listActiveInputs().find(({ id }) => id === sendStore.get().selected)
  if (outcome?.status !== 'finished' || selected === undefined) return
  runStore.pause()
  runStore.seek(outcome.run.reader.rowAt(getTimeAfterMs(selected.id, selected.input) * 1000))
  sendStore.set({ hasPlayheadMoved: false })
}

/** Adds an input, or replaces the version `base` of one. Returns the reason if it cannot. */
export function sendInput(draft: InputDraft, atMs: number, base?: ActiveInput): string | null {
  const input: UserInput = { kind: 'send', atMs, ...draft }
  const { length } = JSON.stringify(input)
  const { characters, inputs } = userInputLimits
  if (length > characters) return t('send.tooLarge', { length, limit: characters })
  if (base === undefined && listActiveInputs().length >= inputs)
    return t('send.tooMany', { limit: inputs })
  const lab = labStore.get().id!
  if (listCredentials(input).length === 0) saveAndRun(input, base)
  else
    replaceCredentials(lab, input)
      .then((replaced) => labStore.get().id === lab && saveAndRun(replaced, base))
      .catch(showError)
  return null
}

function saveAndRun(input: UserInput, base: ActiveInput | undefined): void {
  const id = base?.id ?? crypto.randomUUID()
  saveInput(id, input, base?.input)
  sendStore.set({ form: null, selected: id, lastSent: id, hasPlayheadMoved: false })
  void runWithInputs()
}

export function removeInputs(removed: readonly ActiveInput[]): void {
  for (const { id } of removed) saveInput(id, null)
  void runWithInputs()
  const undo = (): void => {
    for (const { id, input } of removed) saveInput(id, input)
    void runWithInputs()
  }
  showNotice(t('send.removed', { count: removed.length }), {
    action: { label: t('send.undo'), run: undo },
    topic: 'inputs',
  })
}

export function setScenarioTraffic(isOn: boolean): void {
  saveScenarioTraffic(isOn)
  void runWithInputs()
}

/** The playhead often waits at a scenario's crash, where an input gets no response. */
export function moveInputToEnd(id: string): void {
  const { input } = listActiveInputs().find((it) => it.id === id)!
  const { kind: _, atMs, ...draft } = input
  sendInput(draft, Math.ceil(runStore.state.result?.virtualMs ?? atMs), { id, input })
}
