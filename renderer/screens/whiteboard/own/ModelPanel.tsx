import { useMemo } from 'react'
import { replayedDesignPrefix } from '../../../../app/design/challenge/challenge-library.ts'
import { modelLimits, type SystemModel } from '../../../../app/design/vocabulary/model-types.ts'
import { CodeText } from '../../../base/controls/CodeText.tsx'
import { t } from '../../../base/i18n/translate.ts'
import type { StageState } from '../model/use-stage-state.ts'
import { OpenLine } from '../panel/Result.tsx'
import { NameBlank } from './blanks.tsx'
import { editModel } from './model-edits.ts'
import { createModelView } from './model-view.ts'
import { Operations } from './Operations.tsx'
import { Promises } from './Promises.tsx'
import { Rules } from './Rules.tsx'
import { Tables } from './Tables.tsx'
import { useDesignTest } from './test-store.ts'
import { useTextDraft } from './use-text-draft.ts'
import './model.css'

/** The tables, operations, and promises of the user's own design. */
export function ModelPanel(props: {
  state: StageState
  model: SystemModel
  isBesideRun?: boolean
}) {
  const { state, model, isBesideRun = false } = props
  const { design } = state
  const board = design.mode === 'board' && !isBesideRun ? design : null
  const view = useMemo(() => createModelView(model, board), [model, board])
  const about = useTextDraft(model.about ?? '', (text, gesture) =>
    editModel(() => ({ about: text || undefined }), gesture),
  )
  const test = useDesignTest(state)
  return (
    <fieldset className="model" disabled={isBesideRun}>
      <small>{t('model.yourDesign')}</small>
      <h2>
        <NameBlank
          label={t('model.designName')}
          value={model.name}
          onChange={(name, gesture) => editModel(() => ({ name }), gesture)}
        />
      </h2>
      <textarea
        {...about}
        aria-label={t('model.about')}
        placeholder={t('model.about')}
        maxLength={modelLimits.aboutLength}
      />
      {design.mode === 'code' && <p className="caveat">{t('model.inCode')}</p>}
      {state.challenge.id.startsWith(replayedDesignPrefix) && (
        <p className="caveat">{t('model.fromReplay')}</p>
      )}
      <fieldset disabled={board === null}>
        <Tables view={view} />
        <Operations view={view} />
      </fieldset>
      <Rules view={view} />
      <Promises view={view} test={test} isJudging={state.isJudging} />
      {test?.result.warnings.map((warning) => (
        <p key={warning.message} className="caveat">
          <b>{t('challenge.warning')}</b> <CodeText text={warning.message} />{' '}
          <OpenLine design={design} location={warning} />
        </p>
      ))}
      {view.problems.length === 0 && (
        <section>
          <header>
            <h3>{t('model.scaleTitle')}</h3>
          </header>
          <small>{t('model.scale', { ...view.plan.scale })}</small>
        </section>
      )}
    </fieldset>
  )
}
