import { useRef, useState } from 'react'
import { flushSync } from 'react-dom'
import { keysOf } from '../commands/command-registry.ts'
import { Button, IconButton } from '../controls/Button.tsx'
import { Select } from '../controls/Select.tsx'
import { useStore } from '../create-store.ts'
import { runStore } from '../current-run/run-store.ts'
import { useRun } from '../current-run/use-run.ts'
import { t } from '../i18n/translate.ts'
import { tell } from '../store/client.ts'
import { settingsStore } from '../store/settings.ts'
import { FaultFields, useParts } from './FaultFields.tsx'
import { faultsCode } from './fault-code.ts'
import { choicesOf, type FaultForm, faultForms, formOf, type Values } from './fault-forms.ts'
import {
  addFault,
  clearFaults,
  faultHistory,
  type PlannedFault,
  plannedFaults,
  redoFaults,
  removeFault,
  replaceFault,
  resetFaults,
  undoFaults,
} from './fault-plan.ts'
import { faultText } from './fault-text.ts'
import { useIsIdle } from './unmatched-faults.ts'

/** The faults of the next run, drawn again when they change. */
export function usePlannedFaults(): PlannedFault[] {
  useStore(settingsStore, (state) => state)
  useRun((state) => state.faults)
  return plannedFaults()
}

/** The faults of the next run: told, edited, added, taken away. */
export function Faults() {
  const planned = usePlannedFaults()
  return (
    <>
      <Plan planned={planned} />
      <ForLab planned={planned} />
    </>
  )
}

/** What undoes changes of the faults. */
export function FaultTools() {
  const { past, future } = useStore(faultHistory, (state) => state)
  const { faults, withoutScenarioFaults } = useStore(settingsStore, (state) => state)
  const isAsGiven = faults.length === 0 && !withoutScenarioFaults
  return (
    <>
      <IconButton
        icon="undo"
        label={t('run.undoTheLastChange')}
        keys={keysOf('undo-faults')}
        disabled={past.length === 0}
        onClick={undoFaults}
      />
      <IconButton
        icon="redo"
        label={t('run.redoIt')}
        keys={keysOf('redo-faults')}
        disabled={future.length === 0}
        onClick={redoFaults}
      />
      <Button weight="quiet" disabled={isAsGiven} onClick={resetFaults}>
        {t('run.reset')}
      </Button>
    </>
  )
}

/** One form at a time: that of a fault in the list, or that of another. */
function Plan({ planned }: { planned: readonly PlannedFault[] }) {
  const [editing, setEditing] = useState<number | 'new' | null>(null)
  const box = useRef<HTMLDivElement>(null)
  // The keyboard goes on in what has taken the place of the pressed button.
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
  /** Place of the fault whose fields are shown. */
  editing: number | null
  onEdit: (at: number | null) => void
}) {
  const { planned, editing, onEdit } = props
  const isIdle = useIsIdle()
  if (planned.length === 0) {
    return <p className="dim">{t('run.noneWhatYouAdd')}</p>
  }
  return (
    <>
      <ul className="fault-list">
        {planned.map(({ fault, isScenarios }, index) => (
          <li key={index}>
            <span>
              {faultText(fault)}
              {isScenarios && <small className="dim"> {t('run.scenarios')}</small>}
              {isIdle(fault) && <small className="dim"> {t('run.noOccasionInThis')}</small>}
            </span>
            <IconButton
              icon="pencil"
              size={12}
              aria-expanded={editing === index}
              label={t('run.edit', { fault: faultText(fault) })}
              onClick={() => onEdit(editing === index ? null : index)}
            />
            <IconButton
              icon="cross"
              size={12}
              label={t('run.remove', { fault: faultText(fault) })}
              onClick={() => {
                onEdit(null)
                removeFault(index)
              }}
            />
            {editing === index && <EditFault at={index} {...formOf(fault)} />}
          </li>
        ))}
      </ul>
      {planned.some(({ isScenarios }) => isScenarios) && (
        <Button weight="quiet" onClick={clearFaults}>
          {t('run.switchAllOff')}
        </Button>
      )}
    </>
  )
}

/** A fault's fields; what is set in them is the fault at once. */
export function EditFault(props: { at: number; form: FaultForm; values: Values }) {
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

/** The shown instant, where a fault is most often wanted. */
function cursorMs(): number {
  const { reader, cursorRow } = runStore.state
  return cursorRow === 0 ? 1_000 : Math.round(reader.time(cursorRow) / 1_000)
}

function NewFault({ onAdded }: { onAdded: () => void }) {
  const parts = useParts()
  const offered = faultForms.filter(({ fields }) =>
    fields.every(({ kind }) => choicesOf(kind, parts)?.length !== 0),
  )
  const [form, setForm] = useState<FaultForm>(faultForms[0]!)
  const [values, setValues] = useState<Values>(() => ({
    atMs: cursorMs(),
    fromMs: cursorMs(),
    untilMs: cursorMs() + 1_000,
    event: Math.max(1, runStore.state.cursorRow),
  }))
  const filled: Values = Object.fromEntries(
    form.fields.map(({ name, kind, start }) => [
      name,
      values[name] ?? (start === '' ? (choicesOf(kind, parts)?.[0] ?? '') : start),
    ]),
  )
  return (
    <div className="new-fault">
      <h3>{t('run.newFault')}</h3>
      <Select
        label={t('run.kindOfFault')}
        value={form.id}
        options={offered.map(({ id }) => ({ value: id, label: t(`faultForms.${id}`) }))}
        onChange={(id) => setForm(faultForms.find((one) => one.id === id) ?? form)}
      />
      <FaultFields
        form={form}
        values={filled}
        onChange={(changed) => setValues({ ...values, ...changed })}
      />
      <p className="dim">{faultText(form.build(filled))}</p>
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

/** The same faults in the words of `lab.ts`. */
function ForLab({ planned }: { planned: readonly PlannedFault[] }) {
  const code = faultsCode(planned.map(({ fault }) => fault))
  const copy = () =>
    navigator.clipboard.writeText(code).then(
      () => tell(t('run.copiedPutItInto')),
      () => tell(t('run.theClipboardCouldNot')),
    )
  return (
    <details className="fault-code">
      <summary>{t('run.forLabTs')}</summary>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls: for the keyboard */}
      <pre tabIndex={0}>{code}</pre>
      <Button onClick={() => void copy()}>{t('run.copy')}</Button>
    </details>
  )
}
