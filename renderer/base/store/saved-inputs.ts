/** Holds the inputs of the open lab, which are sent again in each run of their workspace. */
import type { SavedInput } from '../../../app/contract/inputs.ts'
import { patternWorkspaceId, type WorkspaceId } from '../../../app/contract/workspace-id.ts'
import { findLiveRecording } from '../../../app/model/protocol/live-types.ts'
import type { Fault } from '../../../app/model/sdk/orrery.d.ts'
import { createStore } from '../../create-store.ts'
import { labStore } from './lab.ts'
import { getRpcClient, showError } from './rpc-client-and-notices.ts'
import { runSettingsStore } from './run-settings.ts'
import { isVariantWorkspace } from './workspaces.ts'

export const savedInputStore = createStore<{ inputs: readonly SavedInput[] }>({ inputs: [] })

export interface ActiveInput {
  readonly id: string
  readonly input: Fault
}

/** The variants of a lab share their inputs, so that one request can be tried on each of them. */
export function getInputWorkspace(): WorkspaceId {
  const { workspace } = labStore.get()
  return isVariantWorkspace(workspace) ? patternWorkspaceId : workspace
}

/** Equal inputs have equal keys, whatever the order of their fields. It ignores a response. */
export function getInputKey(input: Fault): string {
  const fields = Object.entries(input).filter(
    ([name, value]) => value !== undefined && !name.startsWith('response'),
  )
  return JSON.stringify(fields.sort(([a], [b]) => (a < b ? -1 : 1)))
}

/**
 * The recording of a live run takes the place of the saved inputs, and it is not saved with them.
 */
export const isLiveRecordingOpen = (): boolean =>
  findLiveRecording(runSettingsStore.get().openedInputs) !== undefined

/** Makes the next run use the scenario and the saved inputs again. */
export function forgetLiveRecording(): void {
  runSettingsStore.set({ openedInputs: [], knobs: {}, withoutScenarioFaults: false })
}

const openedIds = new WeakMap<Fault, string>()

/** Lists the saved inputs of the workspace, and any further ones of a run that the user opened. */
export function listActiveInputs(): ActiveInput[] {
  const [{ id: lab }, workspace] = [labStore.get(), getInputWorkspace()]
  const saved = savedInputStore
    .get()
    .inputs.flatMap(({ id, input, ...owner }) =>
      input !== null && !isLiveRecordingOpen() && owner.lab === lab && owner.workspace === workspace
        ? { id, input }
        : [],
    )
  const keys = new Set(saved.map(({ input }) => getInputKey(input)))
  const opened = (runSettingsStore.get().openedInputs ?? []).filter(
    (it) => !keys.has(getInputKey(it)),
  )
  for (const input of opened) if (!openedIds.has(input)) openedIds.set(input, crypto.randomUUID())
  const getTime = ({ input }: ActiveInput): number => (input.kind === 'send' ? input.atMs : -1)
  return [...saved, ...opened.map((input) => ({ id: openedIds.get(input)!, input }))].sort(
    (a, b) => getTime(a) - getTime(b),
  )
}

function mergeInputs(changed: readonly SavedInput[]): void {
  savedInputStore.set(({ inputs }) => ({
    inputs: [...new Map([...inputs, ...changed].map((it) => [it.id, it])).values()],
  }))
}

function write(lab: string, workspace: WorkspaceId, id: string, input: Fault | null): void {
  const saved = { id, at: new Date().toISOString(), lab, workspace, input }
  mergeInputs([saved])
  getRpcClient().saveInput({ saved }).catch(showError)
}

/** Adds, changes, or removes an input. Those of an opened run then become part of the workspace. */
export function saveInput(id: string, input: Fault | null): void {
  if (isLiveRecordingOpen()) {
    const others = listActiveInputs().flatMap((it) => (it.id === id ? [] : it.input))
    if (input !== null) openedIds.set(input, id)
    runSettingsStore.set({ openedInputs: input ? [...others, input] : others })
    return
  }
  const [lab, workspace] = [labStore.get().id!, getInputWorkspace()]
  for (const opened of listActiveInputs())
    if (savedInputStore.get().inputs.every((it) => it.id !== opened.id))
      write(lab, workspace, opened.id, opened.input)
  runSettingsStore.set({ openedInputs: [] })
  write(lab, workspace, id, input)
}

export function copyInputsToLab(copy: string): void {
  for (const { lab, workspace, input } of savedInputStore.get().inputs)
    if (lab === labStore.get().id && input !== null)
      write(copy, workspace, crypto.randomUUID(), input)
}

/** Reads the inputs of a lab. Each has its own line, so windows do not replace each other's. */
export async function loadSavedInputs(lab: string): Promise<void> {
  const before = new Set(savedInputStore.get().inputs)
  const { inputs } = await getRpcClient().listInputs({ lab })
  const changedMeanwhile = savedInputStore.get().inputs.filter((it) => !before.has(it))
  if (inputs.length > 0) mergeInputs([...inputs, ...changedMeanwhile])
}
