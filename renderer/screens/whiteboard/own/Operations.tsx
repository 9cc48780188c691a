import { useEffect, useRef, useState } from 'react'
import { createId } from '../../../../app/design/model/edit-model.ts'
import {
  type ModelOperation,
  modelLimits,
  type Verb,
} from '../../../../app/design/vocabulary/model-types.ts'
import { Button, IconButton } from '../../../base/controls/Button.tsx'
import { Menu, MenuItem } from '../../../base/controls/Menu.tsx'
import { NumberField } from '../../../base/controls/NumberField.tsx'
import { t } from '../../../base/i18n/translate.ts'
import { useStore } from '../../../create-store.ts'
import { endGesture } from '../model/board-store.ts'
import { viewStore } from '../model/view-store.ts'
import { NameBlank, TextButton } from './blanks.tsx'
import { completeStep } from './complete-step.ts'
import { listVerbOptions } from './describe-model.ts'
import { editModel, editOperation } from './model-edits.ts'
import { Problem, SectionHeading } from './model-parts.tsx'
import { type ModelView, openOperationStore, revealProblem } from './model-view.ts'
import { StepSentence } from './StepSentence.tsx'

const defaultRate = 10

/** The open operation is lit on the board, and a selection on the board opens its operation. */
function useOpenOperation({ model, codeNames, design }: ModelView): ModelOperation | undefined {
  const id = useStore(openOperationStore, (state) => state.id)
  const open = model.operations.find((item) => item.id === id) ?? model.operations[0]
  const drawn = design?.operations.find(({ name }) => name === codeNames.get(open?.id ?? ''))?.name
  useEffect(() => {
    if (drawn) viewStore.set({ operation: drawn })
  }, [drawn])
  useEffect(() => {
    let seen = viewStore.get().selectionCount
    return viewStore.subscribe(() => {
      const { operation, selectionCount } = viewStore.get()
      const lit = model.operations.find((item) => codeNames.get(item.id) === operation)
      if (lit && selectionCount > seen) openOperationStore.set({ id: lit.id })
      seen = selectionCount
    })
  }, [model, codeNames])
  return open
}

export function Operations({ view }: { view: ModelView }) {
  const { operations } = view.model
  const open = useOpenOperation(view)
  const section = useRef<HTMLElement>(null)
  const [draft, setDraft] = useState<string | null>(null)
  const show = (id: string) => {
    openOperationStore.set({ id })
    requestAnimationFrame(() =>
      section.current?.querySelector<HTMLElement>('.model-operation [aria-haspopup]')?.focus(),
    )
  }
  const add = (name: string) => {
    const id = createId(view.model, 'o')
    editModel(() => ({ operations: [...operations, { id, name, rate: defaultRate, steps: [] }] }))
    setDraft(null)
    show(id)
  }
  return (
    <section ref={section}>
      <SectionHeading
        title={t('model.operations')}
        action={t('model.addOperation')}
        count={operations.length}
        limit={modelLimits.operations}
        onAdd={() => setDraft('')}
      />
      <ul>
        {operations.map((operation) =>
          operation === open || view.design === null ? (
            <Operation key={operation.id} view={view} operation={operation} />
          ) : (
            <li key={operation.id}>
              <button type="button" className="model-row" onClick={() => show(operation.id)}>
                <b>{operation.name}</b>{' '}
                <span>{t.rich('model.perSecond', { rate: () => operation.rate })}</span>
              </button>
              <Problem view={view} items={[operation, ...operation.steps]} />
            </li>
          ),
        )}
      </ul>
      {draft === null && operations.length === 0 && <small>{t('model.noOperations')}</small>}
      {draft !== null && (
        <form
          onKeyDown={({ key }) => key === 'Escape' && setDraft(null)}
          onSubmit={(event) => {
            event.preventDefault()
            if (draft.trim()) add(draft.trim())
          }}
        >
          <label>
            {t('model.operationName')}
            <input
              className="field"
              // biome-ignore lint/a11y/noAutofocus: the user has just opened this form
              autoFocus
              maxLength={modelLimits.nameLength}
              spellCheck={false}
              value={draft}
              onChange={({ target }) => setDraft(target.value)}
            />
          </label>
          <div className="row">
            <Button type="submit">{t('model.add')}</Button>
            <Button weight="quiet" onClick={() => setDraft(null)}>
              {t('board.cancel')}
            </Button>
          </div>
        </form>
      )}
    </section>
  )
}

function Operation({ view, operation }: { view: ModelView; operation: ModelOperation }) {
  const { id, name, rate, steps } = operation
  const addStep = (verb: Verb) => {
    const step = completeStep(view.model, { id: createId(view.model, 's'), verb })
    editOperation(id, { steps: [...steps, step] })
    revealProblem(view.model, step.id)
  }
  return (
    <li className="model-operation">
      <div className="model-row">
        <b>
          <NameBlank
            label={t('model.operationName')}
            value={name}
            onChange={(text, gesture) => editOperation(id, { name: text }, gesture)}
          />
        </b>
        <span>
          {t.rich('model.perSecond', {
            rate: () => (
              <NumberField
                {...modelLimits.rate}
                unit="1/s"
                className="model-blank"
                width="auto"
                label={t('model.rate')}
                value={rate}
                onChange={(value) => editOperation(id, { rate: value }, 'rate')}
                onFinish={endGesture}
              />
            ),
          })}
        </span>
      </div>
      <ol>
        {steps.map((step) => (
          <StepSentence key={step.id} view={view} operation={operation} step={step} />
        ))}
      </ol>
      <Problem view={view} items={[operation]} />
      <div className="model-row">
        {steps.length < modelLimits.steps ? (
          <Menu trigger={<TextButton>{t('model.addStep')}</TextButton>}>
            {listVerbOptions().map(({ value, label, about }) => (
              <MenuItem key={value} onSelect={() => addStep(value)}>
                <span className="model-verb">
                  <span>{label}</span> <small>{about}</small>
                </span>
              </MenuItem>
            ))}
          </Menu>
        ) : (
          <small>{t('model.lastStep', { limit: modelLimits.steps })}</small>
        )}
        <IconButton
          icon="trash"
          size={14}
          label={t('model.deleteNamed', { name })}
          onClick={() => editOperation(id, null)}
        />
      </div>
    </li>
  )
}
