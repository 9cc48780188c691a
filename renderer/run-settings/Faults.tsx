import { useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { formatShortcut } from '../commands/command-registry.ts'
import { Button, IconButton } from '../controls/Button.tsx'
import { Select } from '../controls/Select.tsx'
import { useStore } from '../create-store.ts'
import { runStore } from '../current-run/run-store.ts'
import { useRun } from '../current-run/use-run.ts'
import { t } from '../i18n/translate.ts'
import { showNotice } from '../store/rpc-client-and-notices.ts'
import { runSettingsStore } from '../store/run-settings.ts'
import { FaultFields, useFaultTargets } from './FaultFields.tsx'
import { formatFaultDescription } from './fault-descriptions.ts'
import {
  type FaultForm,
  type FaultFormValues,
  faultForms,
  getFaultFieldChoices,
  getFormForFault,
} from './fault-forms.ts'
import {
  addFault,
  clearFaults,
  faultUndoStore,
  listPlannedFaults,
  type PlannedFault,
  redoFaults,
  removeFault,
  replaceFault,
  resetFaults,
  undoFaults,
} from './fault-plan.ts'
import { formatFaultListAsCode } from './format-fault-as-code.ts'
import { useIsFaultUntriggered } from './untriggered-faults.ts'

/** Returns the faults of the next run and rerenders when they change. */
export function usePlannedFaults(): PlannedFault[] {
  useStore(runSettingsStore, (state) => state)
  useRun((state) => state.faults)
  return listPlannedFaults()
}

/** Lists and edits the faults of the next run. */
export function FaultPlanEditor() {
  const planned = usePlannedFaults()
  return (
    <>
      <FaultPlan planned={planned} />
      <FaultCode planned={planned} />
    </>
  )
}

/** The undo, redo, and reset buttons for faults. */
export function FaultToolbar() {
  const { past, future } = useStore(faultUndoStore, (state) => state)
  const { faults, withoutScenarioFaults } = useStore(runSettingsStore, (state) => state)
  const isDefault = faults.length === 0 && !withoutScenarioFaults
  return (
    <>
      <IconButton
        icon="undo"
        label={t('run.undoTheLastChange')}
        keys={formatShortcut('undo-faults')}
        disabled={past.length === 0}
        onClick={undoFaults}
      />
      <IconButton
        icon="redo"
        label={t('run.redoIt')}
        keys={formatShortcut('redo-faults')}
        disabled={future.length === 0}
        onClick={redoFaults}
      />
      <Button weight="quiet" disabled={isDefault} onClick={resetFaults}>
        {t('run.reset')}
      </Button>
    </>
  )
}

/** Shows at most one form at a time, for either an existing fault or a new one. */
function FaultPlan({ planned }: { planned: readonly PlannedFault[] }) {
  const [editing, setEditing] = useState<number | 'new' | null>(null)
  const box = useRef<HTMLDivElement>(null)
  // Moves the focus to the element that replaces the pressed button.
  const change = (isNew: boolean) => {
    flushSync(() => setEditing(isNew ? 'new' : null))
    box.current?.querySelector<HTMLElement>('button, input')?.focus()
  }
  return (
    <>
      <FaultList
        planned={planned}
        editing={editing === 'new' ? null : editing}
        onEdit={setEditing}
      />
      <div ref={box}>
        {editing === 'new' ? (
          <NewFault onAdded={() => change(false)} />
        ) : (
          <Button weight="quiet" icon="plus" onClick={() => change(true)}>
            {t('run.addAFault')}
          </Button>
        )}
      </div>
    </>
  )
}

function FaultList(props: {
  planned: readonly PlannedFault[]
  /** The index of the fault that is being edited. */
  editing: number | null
  onEdit: (at: number | null) => void
}) {
  const { planned, editing, onEdit } = props
  const isIdle = useIsFaultUntriggered()
  if (planned.length === 0) {
    return <p className="dim">{t('run.noneWhatYouAdd')}</p>
  }
  return (
    <>
      <ul className="fault-list">
        {planned.map(({ fault, isFromScenario }, index) => (
          <li key={index}>
            <span>
              {formatFaultDescription(fault)}
              {isFromScenario && <small className="dim"> {t('run.scenarios')}</small>}
              {isIdle(fault) && <small className="dim"> {t('run.noOccasionInThis')}</small>}
            </span>
            <IconButton
              icon="pencil"
              size={12}
              aria-expanded={editing === index}
              label={t('run.edit', { fault: formatFaultDescription(fault) })}
              onClick={() => onEdit(editing === index ? null : index)}
            />
            <IconButton
              icon="cross"
              size={12}
              label={t('run.remove', { fault: formatFaultDescription(fault) })}
              onClick={() => {
                onEdit(null)
                removeFault(index)
              }}
            />
            {editing === index && <FaultEditForm at={index} {...getFormForFault(fault)} />}
          </li>
        ))}
      </ul>
      {planned.some(({ isFromScenario }) => isFromScenario) && (
        <Button weight="quiet" onClick={clearFaults}>
          {t('run.switchAllOff')}
        </Button>
      )}
    </>
  )
}

/** Edits a fault. Changes apply immediately. */
function FaultEditForm(props: { at: number; form: FaultForm; values: FaultFormValues }) {
  const { at, form, values } = props
  return (
    <div className="fault-edit">
      <FaultFields
        form={form}
        values={values}
        onChange={(changed) => replaceFault(at, form.build(changed), `fields ${at}`)}
      />
    </div>
  )
}

/** Returns the time at the cursor, which is the default time for a new fault. */
function getCursorMs(): number {
  const { reader, cursorRow } = runStore.state
  return cursorRow === 0 ? 1_000 : Math.round(reader.time(cursorRow) / 1_000)
}

function NewFault({ onAdded }: { onAdded: () => void }) {
  const targets = useFaultTargets()
  const offered = faultForms.filter(({ fields }) =>
    fields.every(({ kind }) => getFaultFieldChoices(kind, targets)?.length !== 0),
  )
  const [form, setForm] = useState<FaultForm>(faultForms[0]!)
  const [values, setValues] = useState<FaultFormValues>(() => ({
    atMs: getCursorMs(),
    fromMs: getCursorMs(),
    untilMs: getCursorMs() + 1_000,
    event: Math.max(1, runStore.state.cursorRow),
  }))
  const filled: FaultFormValues = Object.fromEntries(
    form.fields.map(({ name, kind, start }) => [
      name,
      values[name] ?? (start === '' ? (getFaultFieldChoices(kind, targets)?.[0] ?? '') : start),
    ]),
  )
  return (
    <div className="new-fault">
      <h3>{t('run.newFault')}</h3>
      <Select
        label={t('run.kindOfFault')}
        value={form.id}
        options={offered.map(({ id }) => ({ value: id, label: t(`faultForms.${id}`) }))}
        onChange={(id) => setForm(faultForms.find((candidate) => candidate.id === id) ?? form)}
      />
      <FaultFields
        form={form}
        values={filled}
        onChange={(changed) => setValues({ ...values, ...changed })}
      />
      <p className="dim">{formatFaultDescription(form.build(filled))}</p>
      <Button
        icon="plus"
        onClick={() => {
          addFault(form.build(filled))
          onAdded()
        }}
      >
        {t('run.add')}
      </Button>
    </div>
  )
}

/** Shows the faults as code for `lab.ts`. */
function FaultCode({ planned }: { planned: readonly PlannedFault[] }) {
  const code = formatFaultListAsCode(planned.map(({ fault }) => fault))
  const copy = () =>
    navigator.clipboard.writeText(code).then(
      () => showNotice(t('run.copiedPutItInto')),
      () => showNotice(t('run.theClipboardCouldNot')),
    )
  return (
    <details className="fault-code">
      <summary>{t('run.forLabTs')}</summary>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard */}
      <pre tabIndex={0}>{code}</pre>
      <Button onClick={() => void copy()}>{t('run.copy')}</Button>
    </details>
  )
}
