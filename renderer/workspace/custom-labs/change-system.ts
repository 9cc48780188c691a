/** Adds a service or changes its replicas. A shipped lab is copied first. */

import type { LabContents } from '../../../app/contract/api.ts'
import { readServiceOption } from '../../../app/model/lab/edit-lab-definition.ts'
import { isModuleFile, labDefinitionFiles } from '../../../app/model/lab/lab-files.ts'
import { planAddService, planSetReplicas } from '../../../app/model/lab/plan-lab-changes.ts'
import { t } from '../../base/i18n/translate.ts'
import { revealSourceLocation } from '../../base/store/editor-position.ts'
import {
  findOpenLabScenario,
  isLabOpen,
  type LabState,
  labNoticeTopic,
  labStore,
} from '../../base/store/lab.ts'
import { isCodeLocked } from '../../base/store/locked-variant.ts'
import { showNotice } from '../../base/store/rpc-client-and-notices.ts'
import type { KnobDescription } from '../../base/store/run-settings.ts'
import { resolveKnobValue, runSettingsStore, setKnob } from '../../base/store/run-settings.ts'
import { getServiceNameForFile, listServiceFiles } from '../../base/store/variant-files.ts'
import { windowViewStore } from '../../base/store/window-view.ts'
import { getAnsweredExercise } from '../../base/store/workspaces.ts'
import { createStore } from '../../create-store.ts'
import { exitLessonFollowMode } from '../current-run/lesson-follow-mode.ts'
import { runStore } from '../current-run/run-store.ts'
import { startNextRun } from '../run-settings/start-and-stop-run.ts'
import { copyOpenLab } from './copy-open-lab.ts'
import { changeLab, type PlanLabChange, undoLabChange } from './lab-changes.ts'

/** The service that the dialog for replicas selects first. */
export const replicasDialogStore = createStore<{ service: string }>({ service: '' })

export function showReplicasDialog(service = getServiceNameForFile(labStore.get().file)): void {
  replicasDialogStore.set({ service })
  windowViewStore.set({ dialog: 'replicas' })
}

/** A design has its own editor, and an answer must keep the system of its exercise. */
export function canChangeSystem(state: LabState): boolean {
  return (
    isLabOpen(state) &&
    !state.contents.challenge &&
    !isCodeLocked(state) &&
    getAnsweredExercise(state) === null
  )
}

export function listServicesWithCode(contents: LabContents): string[] {
  return [...new Set(listServiceFiles(contents).map(getServiceNameForFile))]
}

/** Returns why a new service cannot have this name, or null if it can. */
export function validateServiceName(contents: LabContents, name: string): string | null {
  const names = [
    ...listServicesWithCode(contents),
    ...(contents.summary.description?.services ?? []),
  ]
  if (names.includes(name)) return t('editor.fileExists', { file: name })
  // A service's name follows the rules for a module's name, and its tab needs a unique name.
  const isReserved = labDefinitionFiles.some((file) => file === `${name}.ts`)
  const isValid = !isReserved && !name.includes('/') && isModuleFile(`lib/${name}.ts`)
  return isValid ? null : t('own.serviceNameRule')
}

/** Applies a change and runs the result. Returns false unless the change is complete. */
async function changeSystem(message: string, plan: PlanLabChange): Promise<boolean> {
  exitLessonFollowMode()
  const needsCopy = !labStore.get().contents?.summary.own
  if (needsCopy && (await copyOpenLab()) === null) return false
  const change = changeLab(message, plan)
  if (change === null) return false
  const { manualEdit } = change.plan
  if (manualEdit) {
    revealSourceLocation({ file: 'lab.ts', line: 1 }, true)
    showNotice(t('own.manualEdit', { ...manualEdit }), {
      topic: labNoticeTopic,
      isPersistent: true,
    })
    return false
  }
  startNextRun()
  const undo = (): void => {
    undoLabChange(change)
    startNextRun()
  }
  showNotice(needsCopy ? t('own.changedInCopy', { message }) : message, {
    topic: labNoticeTopic,
    isPersistent: false,
    action: { label: t('own.undo'), run: undo },
  })
  return true
}

export async function addService(name: string, options: { hasDatabase: boolean }): Promise<void> {
  const plan: PlanLabChange = (files) => planAddService(files, name, options)
  if (await changeSystem(t('own.partAdded', { name }), plan))
    revealSourceLocation({ file: `${name}.ts`, line: 1 }, true)
}

export interface ReplicaSetting {
  readonly count: number
  /** The parameter whose value is the number of replicas. Changing it needs no copy. */
  readonly knob?: KnobDescription
  /** The code that computes the number, unless it is a constant or that parameter. */
  readonly formula?: string
}

export function readReplicaSetting(
  { definition, summary }: LabContents,
  service: string,
): ReplicaSetting {
  const code = readServiceOption(definition['lab.ts'] ?? '', service, 'replicas')
  if (code !== null && /^\d+$/.test(code)) return { count: Number(code) }
  // This matches `(knobs) => knobs.nodes` and `({ nodes }) => nodes`.
  const [, name = ''] = /=> (?:knobs\.)?(\w+)$/.exec(code ?? '') ?? []
  const knob = summary.description?.knobs.find(({ id, alias }) => name === id || name === alias)
  const { scenario, knobs } = runSettingsStore.get()
  if (knob)
    return { knob, count: Number(resolveKnobValue(knob, findOpenLabScenario(scenario), knobs)) }
  const instances = runStore.state.reader.lanes.filter(
    (lane) => lane.kind === 'service' && lane.service === service,
  )
  return { count: instances.length || 1, ...(code !== null && { formula: code }) }
}

export async function setReplicas(
  contents: LabContents,
  name: string,
  count: number,
): Promise<void> {
  const { knob } = readReplicaSetting(contents, name)
  if (knob === undefined) {
    await changeSystem(t('own.replicasChanged', { name, count }), (files) =>
      planSetReplicas(files, name, count),
    )
    return
  }
  setKnob(knob.id, count)
  startNextRun()
}
