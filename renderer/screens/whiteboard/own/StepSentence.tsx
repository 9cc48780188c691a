import { type ReactNode, useState } from 'react'
import {
  fromRequest,
  type ModelColumn,
  type ModelOperation,
  type ModelStep,
  type SystemModel,
} from '../../../../app/design/vocabulary/model-types.ts'
import {
  listColumnOptions,
  listSetColumns,
  listSources,
} from '../../../../app/design/vocabulary/step-options.ts'
import { IconButton } from '../../../base/controls/Button.tsx'
import { Menu, MenuCheckboxItem, MenuItem } from '../../../base/controls/Menu.tsx'
import { t } from '../../../base/i18n/translate.ts'
import { ChoiceBlank, ColumnsBlank, NameBlank } from './blanks.tsx'
import { completeStep } from './complete-step.ts'
import { listVerbOptions } from './describe-model.ts'
import { applyChanges, editOperation, editStep } from './model-edits.ts'
import { ArrowLinks, Problem } from './model-parts.tsx'
import type { ModelView } from './model-view.ts'

/** The words for a flag that is off, and for one that is on. */
const flagWords = {
  subtracts: ['adds', 'subtracts'],
  readsFirst: ['checksInWrite', 'readsFirst'],
  ignoresKeys: ['honorsKeys', 'ignoresKeys'],
} as const

const defaultAmount = '1'

function toColumnOption({ tables }: SystemModel, { id, name }: ModelColumn) {
  const table = tables.find(({ columns }) => columns.some((column) => column.id === id))!
  return { value: id, label: `${table.name}.${name}` }
}

export function StepSentence(props: {
  view: ModelView
  operation: ModelOperation
  step: ModelStep
}) {
  const { view, operation, step } = props
  const { model, plan } = view
  const { steps } = operation
  const index = steps.indexOf(step)
  const [showsAllValues, setShowsAllValues] = useState(false)
  const setSteps = (changed: readonly ModelStep[]) =>
    editOperation(operation.id, { steps: changed })
  const replace = (draft: ModelStep) => setSteps(steps.with(index, completeStep(model, draft)))
  const swap = (other: number) => setSteps(steps.with(index, steps[other]!).with(other, step))
  const columns = model.tables.flatMap((table) => table.columns)
  const { sources = {} } =
    plan.operations.flatMap((item) => item.steps).find(({ id }) => id === step.id) ?? {}
  const counter = step.verb === 'increment' ? step.column : undefined
  const inputs = columns.filter(
    (column) =>
      column.id !== counter && sources[column.id] && listSources(model, step, column).length > 0,
  )
  const isObvious = ({ id, name }: ModelColumn) =>
    !step.values?.[id] && columns.find((source) => source.id === sources[id])?.name === name
  return (
    <li>
      <p>{t.rich(`modelSentence.${step.verb}`, createBlanks(model, step, replace))}</p>
      {inputs
        .filter((column) => showsAllValues || !isObvious(column))
        .map((column) => (
          <small key={column.id}>
            {column.name} ={' '}
            <SourceBlank model={model} step={step} column={column} value={sources[column.id]} />
          </small>
        ))}
      <Problem view={view} items={[step]} />
      <div className="model-links">
        <ArrowLinks view={view} step={step.id} />
      </div>
      <Menu
        align="end"
        trigger={
          <IconButton icon="more" size={14} label={t('model.stepActions', { number: index + 1 })} />
        }
      >
        {inputs.some(isObvious) && (
          <MenuCheckboxItem checked={showsAllValues} onChange={setShowsAllValues}>
            {t('model.showValues')}
          </MenuCheckboxItem>
        )}
        <MenuItem disabled={index === 0} onSelect={() => swap(index - 1)}>
          {t('model.moveUp')}
        </MenuItem>
        <MenuItem disabled={index === steps.length - 1} onSelect={() => swap(index + 1)}>
          {t('model.moveDown')}
        </MenuItem>
        <MenuItem onSelect={() => editStep(step.id, null)}>{t('model.deleteStep')}</MenuItem>
      </Menu>
    </li>
  )
}

/** Returns the element for each tag in the text of a sentence. */
function createBlanks(model: SystemModel, step: ModelStep, replace: (draft: ModelStep) => void) {
  const { id, verb, by = [] } = step
  const columnOptions = listColumnOptions(model, step, 'column')
  const column = columnOptions.find((item) => item.id === step.column)
  const renderFlag = (flag: keyof typeof flagWords) => () => (
    <ChoiceBlank
      label={t('model.option')}
      value={flagWords[flag][step[flag] ? 1 : 0]}
      options={flagWords[flag].map((value) => ({
        value,
        label: t(`modelOption.${value}`),
        about: t(`modelHelp.${value}`),
      }))}
      onChange={(value) => editStep(id, { [flag]: value === flag || undefined })}
    />
  )
  return {
    keys: by.length,
    verb: (text: ReactNode) => (
      <ChoiceBlank
        label={t('model.verb')}
        value={verb}
        text={String(text)}
        options={listVerbOptions()}
        onChange={(value) => replace({ ...step, verb: value })}
      />
    ),
    table: () => (
      <ChoiceBlank
        label={t('model.table')}
        value={step.table}
        emptyText={t('model.needsTable')}
        options={model.tables.map((table) => ({ value: table.id, label: table.name }))}
        onChange={(table) => replace({ ...step, table })}
      />
    ),
    by: () => (
      <ColumnsBlank
        label={t('model.key')}
        help={t(step.table ? 'model.keyHelp' : 'model.chooseTable')}
        value={by}
        noneText={verb === 'list' ? t('model.noFilter') : undefined}
        options={listColumnOptions(model, step, 'by')}
        onChange={(value) => editStep(id, { by: value })}
      />
    ),
    set: () => (
      <ColumnsBlank
        label={t('model.written')}
        help={t(step.table ? 'model.writtenHelp' : 'model.chooseTable')}
        noneText={step.table && t('model.noColumns')}
        value={listSetColumns(model, step).map((item) => item.id)}
        options={listColumnOptions(model, step, 'set')}
        onChange={(set) => editStep(id, { set })}
      />
    ),
    column: () => (
      <ChoiceBlank
        label={t('model.column')}
        value={step.column}
        text={column?.name ?? ''}
        emptyText={t('model.needsColumn', { verb })}
        options={columnOptions.map((item) => toColumnOption(model, item))}
        onChange={(value) => editStep(id, { column: value })}
      />
    ),
    amount: () =>
      column ? (
        <SourceBlank
          model={model}
          step={step}
          column={column}
          value={step.values?.[column.id] ?? defaultAmount}
          isAmount
        />
      ) : (
        defaultAmount
      ),
    provider: () => (
      <NameBlank
        label={t('model.provider')}
        value={step.provider ?? ''}
        onChange={(provider, gesture) => editStep(id, { provider }, gesture)}
      />
    ),
    subtracts: renderFlag('subtracts'),
    readsFirst: renderFlag('readsFirst'),
    ignoresKeys: renderFlag('ignoresKeys'),
  }
}

function SourceBlank(props: {
  model: SystemModel
  step: ModelStep
  column: ModelColumn
  value: string | undefined
  isAmount?: boolean
}) {
  const { model, step, column, value, isAmount } = props
  const options = [
    ...(isAmount ? [{ value: defaultAmount, label: defaultAmount }] : []),
    { value: fromRequest, label: t('model.fromRequest') },
    ...listSources(model, step, column).map((source) => ({
      ...toColumnOption(model, source),
      about: t('model.fromStep'),
    })),
  ]
  const choose = (source: string) =>
    editStep(step.id, {
      values: applyChanges(step.values ?? {}, {
        [column.id]: source === defaultAmount ? undefined : source,
      }),
    })
  return (
    <ChoiceBlank
      label={t('model.valueOf', { name: column.name })}
      value={value}
      options={options}
      onChange={choose}
    />
  )
}
