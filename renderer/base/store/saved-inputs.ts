/** Holds the inputs of the open lab, which are sent again in each run of their workspace. */

import { formatSavedInput, hashVersion } from '../../../app/contract/compared-texts.ts'
import type { SavedInput } from '../../../app/contract/inputs.ts'
import { patternWorkspaceId, type WorkspaceId } from '../../../app/contract/workspace-id.ts'
import {
  type CompleteInputSettings,
  noInputs,
  selectInputSettings,
  splitFaultList,
} from '../../../app/model/protocol/input-settings.ts'
import type { UserInput } from '../../../app/model/sdk/orrery.d.ts'
import { createStore } from '../../create-store.ts'
import { labStore } from './lab.ts'
import { getRpcClient, showError } from './rpc-client-and-notices.ts'
import { runSettingsStore } from './run-settings.ts'
import { isVariantWorkspace } from './workspaces.ts'

export const savedInputStore = createStore<{ inputs: readonly SavedInput[] }>({ inputs: [] })

export interface ActiveInput {
  readonly id: string
  readonly input: UserInput
}

/** The variants of a lab share their inputs, so that one request can be tried on each of them. */
export function getInputWorkspace(): WorkspaceId {
  const { workspace } = labStore.get()
  return isVariantWorkspace(workspace) ? patternWorkspaceId : workspace
}

/** Equal inputs have equal keys, whatever the order of their fields. It ignores a response. */
export function getInputKey(input: UserInput): string {
  const fields = Object.entries(input).filter(
    ([name, value]) => value !== undefined && !name.startsWith('response'),
  )
  return JSON.stringify(fields.sort(([a], [b]) => (a < b ? -1 : 1)))
}

const getOpenedInputs = (): CompleteInputSettings =>
  selectInputSettings(runSettingsStore.get().openedInputs ?? noInputs)

/**
 * The recording of a live run takes the place of the saved inputs, and it is not saved with them.
 */
export const isLiveRecordingOpen = (): boolean => getOpenedInputs().liveRecording !== undefined

/** Returns the service that an outside program replaced in the open recording, if any. */
export const findReplacedService = (): string | undefined =>
  getOpenedInputs().liveRecording?.program?.service

/** Makes the next run use the scenario and the saved inputs again. */
export function forgetLiveRecording(): void {
  runSettingsStore.set({ openedInputs: noInputs, knobs: {}, withoutScenarioFaults: false })
}

/** Reads the workspace's saved lines. Each has an input or turns off the scenario's traffic. */
function listSavedLines(): (CompleteInputSettings & { readonly id: string })[] {
  if (isLiveRecordingOpen()) return []
  const lab = labStore.get().id
  const workspace = getInputWorkspace()
  return savedInputStore
    .get()
    .inputs.filter((line) => line.lab === lab && line.workspace === workspace)
    .flatMap(({ id, input }) => (input === null ? [] : { id, ...splitFaultList([input]) }))
}

const openedIds = new WeakMap<UserInput, string>()

/** Lists the saved inputs of the workspace, and any further ones of a run that the user opened. */
export function listActiveInputs(): ActiveInput[] {
  const saved = listSavedLines().flatMap(({ id, inputs }) => inputs.map((input) => ({ id, input })))
  const keys = new Set(saved.map(({ input }) => getInputKey(input)))
  const opened = getOpenedInputs().inputs.filter((it) => !keys.has(getInputKey(it)))
  for (const input of opened) if (!openedIds.has(input)) openedIds.set(input, crypto.randomUUID())
  return [...saved, ...opened.map((input) => ({ id: openedIds.get(input)!, input }))].sort(
    (a, b) => a.input.atMs - b.input.atMs,
  )
}

/** Returns the inputs and the traffic of the next run. */
export function getActiveInputSettings(): CompleteInputSettings {
  const opened = getOpenedInputs()
  return {
    ...opened,
    inputs: listActiveInputs().map(({ input }) => input),
    withoutTraffic: opened.withoutTraffic || listSavedLines().some((line) => line.withoutTraffic),
  }
}

function mergeInputs(changed: readonly SavedInput[]): void {
  savedInputStore.set(({ inputs }) => ({
    inputs: [...new Map([...inputs, ...changed].map((it) => [it.id, it])).values()],
  }))
}

/** `base` is the version that the user changed. It defaults to the one in the store. */
function write(
  lab: string,
  workspace: WorkspaceId,
  id: string,
  input: SavedInput['input'],
  base?: UserInput,
): void {
  const known = savedInputStore.get().inputs.find((it) => it.id === id)
  const baseHash = hashVersion(formatSavedInput(base ? { input: base } : known))
  const saved = { id, at: new Date().toISOString(), lab, workspace, input }
  mergeInputs([saved])
  getRpcClient().saveInput({ saved, baseHash }).catch(showError)
}

/** Makes the saved inputs of a lab follow a service that has another name now. */
export function renameInputTarget(lab: string, from: string, to: string): void {
  for (const { id, workspace, input, ...saved } of savedInputStore.get().inputs) {
    if (saved.lab !== lab || input?.kind !== 'send' || input.to.split('#')[0] !== from) continue
    write(lab, workspace, id, { ...input, to: to + input.to.slice(from.length) })
  }
}

function writeToWorkspace(id: string, input: SavedInput['input'], base?: UserInput): void {
  write(labStore.get().id!, getInputWorkspace(), id, input, base)
}

function writeTraffic(withoutTraffic: boolean): void {
  const saved = listSavedLines().filter((line) => line.withoutTraffic)
  if (!withoutTraffic) for (const { id } of saved) writeToWorkspace(id, null)
  else if (saved.length === 0) writeToWorkspace(crypto.randomUUID(), { kind: 'noTraffic' })
}

/** The inputs of an opened run become part of the workspace when the user changes any of them. */
function adoptOpenedInputs(): void {
  for (const { id, input } of listActiveInputs())
    if (savedInputStore.get().inputs.every((it) => it.id !== id)) writeToWorkspace(id, input)
  if (getOpenedInputs().withoutTraffic) writeTraffic(true)
  runSettingsStore.set({ openedInputs: noInputs })
}

/** Adds, changes, or removes an input. */
export function saveInput(id: string, input: UserInput | null, base?: UserInput): void {
  if (isLiveRecordingOpen()) {
    const others = listActiveInputs().flatMap((it) => (it.id === id ? [] : it.input))
    if (input !== null) openedIds.set(input, id)
    const inputs = input ? [...others, input] : others
    runSettingsStore.set({ openedInputs: { ...getOpenedInputs(), inputs } })
    return
  }
  adoptOpenedInputs()
  writeToWorkspace(id, input, base)
}

export function saveScenarioTraffic(isOn: boolean): void {
  // The recording of a live run determines its own traffic.
  if (isLiveRecordingOpen()) return
  adoptOpenedInputs()
  writeTraffic(!isOn)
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
