import type { LabContents } from '../../../app/contract/api.ts'
import { Button } from '../../base/controls/Button.tsx'
import { t } from '../../base/i18n/translate.ts'
import { useStore } from '../../create-store.ts'
import { openLabPath } from './custom-lab-operations.ts'
import { labChangeStore, undoLabChange } from './lab-changes.ts'

/** Reports the last change with an Undo button, the edits that remain, and the lab's errors. */
export function LastLabChange({ contents }: { contents: LabContents }) {
  const { id, problem } = contents.summary
  const change = useStore(labChangeStore, ({ applied }) =>
    applied.findLast(({ lab }) => lab === id),
  )
  const { manualEdit, references = [] } = change?.plan ?? {}
  const errors = [...(problem ? [problem.message] : []), ...contents.faults]
  return (
    <div className="last-change" role="status" tabIndex={change || errors.length > 0 ? 0 : -1}>
      {change && (
        <p className="row">
          <span>{manualEdit ? t('own.manualEdit', { ...manualEdit }) : change.message}</span>
          {manualEdit && (
            <Button onClick={() => openLabPath('lab.ts')}>{t('own.openDefinition')}</Button>
          )}
          {Object.keys(change.plan.changes).length > 0 && (
            <Button icon="undo" onClick={() => undoLabChange(change)}>
              {t('own.undo')}
            </Button>
          )}
        </p>
      )}
      {references.length > 0 && (
        <p className="references">
          {t('own.remainingReferences')}
          {references.map(({ path, line }) => (
            <button key={`${path}:${line}`} type="button" onClick={() => openLabPath(path, line)}>
              {path}:{line}
            </button>
          ))}
        </p>
      )}
      {errors.map((error) => (
        <p key={error} className="invalid">
          {error}
        </p>
      ))}
    </div>
  )
}
