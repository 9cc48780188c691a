import { useState } from 'react'
import { formatShortcut, runCommand } from '../../base/commands/command-registry.ts'
import { Button, IconButton } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { runSettingsStore } from '../../base/store/run-settings.ts'
import { useStore } from '../../create-store.ts'
import { useRun } from '../current-run/use-run.ts'
import { type EditedFault, FaultDialog } from './FaultDialog.tsx'
import { formatFaultDescription } from './fault-descriptions.ts'
import {
  clearFaults,
  faultUndoStore,
  listPlannedFaults,
  type PlannedFault,
  removeFault,
  resetFaults,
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
        label={t('run.undoFaultChange')}
        keys={formatShortcut('undo-faults')}
        disabled={past.length === 0}
        onClick={() => runCommand('undo-faults')}
      />
      <IconButton
        icon="redo"
        label={t('run.redo')}
        keys={formatShortcut('redo-faults')}
        disabled={future.length === 0}
        onClick={() => runCommand('redo-faults')}
      />
      <Button weight="quiet" disabled={isDefault} onClick={resetFaults}>
        {t('run.reset')}
      </Button>
    </>
  )
}

function FaultPlan({ planned }: { planned: readonly PlannedFault[] }) {
  const [edited, setEdited] = useState<EditedFault | null>(null)
  return (
    <>
      <FaultList planned={planned} onEdit={setEdited} />
      <div>
        <Button weight="quiet" icon="plus" aria-haspopup="dialog" onClick={() => setEdited('new')}>
          {t('run.addFault')}
        </Button>
      </div>
      <FaultDialog edited={edited} onClose={() => setEdited(null)} />
    </>
  )
}

function FaultList(props: {
  planned: readonly PlannedFault[]
  onEdit: (edited: EditedFault) => void
}) {
  const { planned, onEdit } = props
  const isIdle = useIsFaultUntriggered()
  if (planned.length === 0) {
    return <p className="dim">{t('run.noFaults')}</p>
  }
  return (
    <>
      <ul className="fault-list">
        {planned.map(({ fault, isFromScenario }, index) => (
          <li key={index}>
            <span>
              {formatFaultDescription(fault)}
              {isFromScenario && <small className="dim"> {t('run.fromScenario')}</small>}
              {isIdle(fault) && <small className="dim"> {t('run.notTriggered')}</small>}
            </span>
            <IconButton
              icon="pencil"
              size={12}
              aria-haspopup="dialog"
              label={t('run.edit', { fault: formatFaultDescription(fault) })}
              onClick={() => onEdit({ at: index, fault })}
            />
            <IconButton
              icon="cross"
              size={12}
              label={t('run.remove', { fault: formatFaultDescription(fault) })}
              onClick={() => removeFault(index)}
            />
          </li>
        ))}
      </ul>
      {planned.some(({ isFromScenario }) => isFromScenario) && (
        <Button weight="quiet" onClick={clearFaults}>
          {t('run.disableAll')}
        </Button>
      )}
    </>
  )
}

/** Shows the faults as code for `lab.ts`. */
function FaultCode({ planned }: { planned: readonly PlannedFault[] }) {
  const code = formatFaultListAsCode(planned.map(({ fault }) => fault))
  const copy = () =>
    navigator.clipboard.writeText(code).then(
      () => showNotice(t('run.codeCopied')),
      () => showNotice(t('run.clipboardUnavailable')),
    )
  return (
    <details className="fault-code">
      <summary>{t('run.copyAsCode')}</summary>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard */}
      <pre tabIndex={0}>{code}</pre>
      <Button onClick={() => void copy()}>{t('run.copy')}</Button>
    </details>
  )
}
