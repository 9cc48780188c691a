import { useMemo, useRef } from 'react'
import { hasScenarioTraffic } from '../../../app/model/protocol/input-settings.ts'
import { formatInputTitle, type MovedFault } from '../../../app/model/protocol/user-inputs.ts'
import type { UserInput } from '../../../app/model/sdk/orrery.d.ts'
import { IconButton } from '../../base/controls/Button.tsx'
import { ToggleSwitch } from '../../base/controls/Switch.tsx'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { runSettingsStore } from '../../base/store/run-settings.ts'
import {
  getActiveInputSettings,
  getInputKey,
  listActiveInputs,
  savedInputStore,
} from '../../base/store/saved-inputs.ts'
import { useStore } from '../../create-store.ts'
import { runStore } from '../../workspace/current-run/run-store.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { toInputForm } from '../../workspace/inputs/input-form.ts'
import {
  findInputResult,
  removeInputs,
  setScenarioTraffic,
} from '../../workspace/inputs/send-input.ts'
import { sendStore, startNewInput } from '../../workspace/inputs/send-store.ts'
import {
  formatFaultDescription,
  formatFaultDuration,
} from '../../workspace/run-settings/fault-descriptions.ts'
import { openInTrace } from '../../workspace/stepping/stepping-store.ts'
import { ActivityList } from './ActivityList.tsx'
import { InputEditor } from './InputEditor.tsx'
import { formatStatus, InputOutcome } from './InputOutcome.tsx'
import { listAddedRoutes, listRunExamples, withNewId } from './list-examples.ts'
import './send.css'

/** Lists the learner's inputs, with a form for the selected one and its response. */
export function SendPane() {
  useStore(savedInputStore, (state) => state)
  useStore(runSettingsStore, (state) => state.openedInputs)
  const { form, selected: selectedId } = useStore(sendStore, (state) => state)
  const { edits, contents } = useStore(labStore, (state) => state)
  const result = useRun((run) => run.result ?? run.cover?.run.result)
  const recorded = useMemo(() => listRunExamples(runStore.state), [result, contents])
  const added = useMemo(() => listAddedRoutes(recorded), [recorded, edits])
  const inputs = listActiveInputs()
  const selected = inputs.find(({ id }) => id === selectedId)
  const examples = [
    ...added,
    ...recorded.map((it) =>
      withNewId(
        it,
        inputs.map(({ input }) => input),
      ),
    ),
  ]
  const detail = useRef<HTMLDivElement>(null)
  function startInput(): void {
    startNewInput()
    detail.current?.querySelector('textarea')?.focus()
  }
  return (
    <div className="send-pane">
      <div className="send-list">
        <ul aria-label={t('send.inputs')}>
          {inputs.map(({ id, input }) => (
            <InputItem key={id} id={id} input={input} isSelected={id === selectedId} />
          ))}
        </ul>
        {inputs.length === 0 && <p className="dim">{t('send.empty')}</p>}
        <button type="button" className="send-link" onClick={startInput}>
          {t('send.new')}
        </button>
        {!result?.live && (
          <ToggleSwitch
            checked={hasScenarioTraffic(getActiveInputSettings())}
            onChange={setScenarioTraffic}
          >
            {t('send.traffic')}
          </ToggleSwitch>
        )}
      </div>
      <div className="send-detail" ref={detail} tabIndex={-1} data-letter-shortcuts="outside">
        <InputEditor
          form={form ?? toInputForm(selected?.input ?? examples[0]!)}
          selected={selected}
          examples={examples}
        />
        {selected && <InputOutcome key={selected.id} id={selected.id} />}
        <FaultNotes />
        {result?.live && (
          <ActivityList
            entries={result.live.activity}
            stepLabel={t('send.step')}
            onStep={openInTrace}
          />
        )}
      </div>
    </div>
  )
}

function InputItem({
  id,
  input,
  isSelected,
}: {
  id: string
  input: UserInput
  isSelected: boolean
}) {
  const result = findInputResult(id)
  const change = useStore(sendStore, ({ changes }) => changes.get(getInputKey(input)))
  const statuses = new Set(
    (result?.responses ?? (result ? [result.response] : [])).map(formatStatus),
  )
  const title = formatInputTitle(input)
  const notes = [t('send.at', { time: formatFaultDuration(input.atMs) })]
  if (input.count) notes.push(t('send.times', { count: input.count }))
  if (result && change) {
    const cause = change.isAfterEdit ? 'edit' : 'run'
    const isSameStatus = formatStatus(change.before) === formatStatus(result.response)
    notes.push(
      isSameStatus
        ? t('send.bodyChanged')
        : t('send.statusBefore', { status: formatStatus(change.before), cause }),
    )
  }
  return (
    <li aria-current={isSelected}>
      <button
        type="button"
        className="send-item"
        onClick={() => sendStore.set({ selected: id, form: null })}
      >
        <span className="mono cut">{title}</span>
        <b>{[...statuses].join(', ')}</b>
        <small>{notes.join(' · ')}</small>
      </button>
      <IconButton
        icon="cross"
        size={12}
        label={t('send.remove', { title })}
        onClick={() => removeInputs([{ id, input }])}
      />
    </li>
  )
}

function describeMovedFault({ kind, target, fromMs, toMs }: MovedFault): string {
  const change = fromMs === null ? 'triggered' : toMs === null ? 'prevented' : 'moved'
  const [from, to] = [formatFaultDuration(fromMs ?? 0), formatFaultDuration(toMs ?? 0)]
  return t('send.movedFault', { change, kind, target, from, to })
}

/** Faults count calls and messages, so inputs and missing traffic can move or prevent them. */
function FaultNotes() {
  const result = useRun((run) => run.result)
  if (result?.movedFaults === undefined) return null
  const notes = [
    ...result.movedFaults.map(describeMovedFault),
    ...result.idleFaults.map((fault) =>
      t('send.idleFault', { fault: formatFaultDescription(fault) }),
    ),
  ]
  return notes.map((note) => (
    <p key={note} className="dim" role="note">
      {note}
    </p>
  ))
}
