import { type ClipboardEvent, type KeyboardEvent, useEffect, useState } from 'react'
import { isCurlCommand } from '../../../app/analysis/inputs/parse-curl.ts'
import type { InputDraft } from '../../../app/analysis/inputs/recorded-inputs.ts'
import { userInputLimits } from '../../../app/model/protocol/input-limits.ts'
import { formatInputTitle } from '../../../app/model/protocol/user-inputs.ts'
import type { UserInput } from '../../../app/model/sdk/orrery.d.ts'
import { Button, IconButton } from '../../base/controls/Button.tsx'
import { Menu, MenuItem } from '../../base/controls/Menu.tsx'
import { NumberField } from '../../base/controls/NumberField.tsx'
import { Select } from '../../base/controls/Select.tsx'
import { t } from '../../base/i18n/translate.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import {
  hasMalformedJson,
  type InputForm,
  listFormParts,
  readCurlCommand,
  readInputForm,
  toInputForm,
} from '../../workspace/inputs/input-form.ts'
import { getNextInputMs, sendInput } from '../../workspace/inputs/send-input.ts'
import { getFormBase, sendStore, startNewInput } from '../../workspace/inputs/send-store.ts'

interface InputEditorProps {
  readonly form: InputForm
  readonly selected: { readonly id: string; readonly input: UserInput } | undefined
  readonly examples: readonly InputDraft[]
  /** Sends an input immediately, instead of adding it to the workspace. */
  readonly sendNow?: (draft: InputDraft) => void
}

const getTarget = ({ field, to }: InputForm): string => `${field} ${to}`

export function InputEditor({ form, selected, examples, sendNow }: InputEditorProps) {
  const [showsHeaders, setShowsHeaders] = useState(false)
  const [problem, setProblem] = useState<string | null>(null)
  useEffect(() => setProblem(null), [selected?.id, form.text, form.headers, form.body])
  useRun((run) => run.nowUs)
  const { field } = form
  const { hasBody, hasHeaders } = listFormParts(form)
  const forms = examples.map(toInputForm)
  const targets = new Map([...forms, form].map((it) => [getTarget(it), it]))
  const ownExamples = examples.filter((_, index) => getTarget(forms[index]!) === getTarget(form))
  const services = [form, ...forms].filter((it) => it.field === 'method').map(({ to }) => to)
  const isChanged = selected && JSON.stringify(form) !== JSON.stringify(toInputForm(selected.input))
  const change = (fields: Partial<InputForm>): void =>
    sendStore.set((before) => ({
      form: { ...form, ...fields },
      formBase: before.form === null ? selected?.input : before.formBase,
    }))
  const bind = (name: 'text' | 'body' | 'headers' | 'key' | 'messageId', label: string) => ({
    className: 'field',
    'aria-label': label,
    placeholder: label,
    spellCheck: false,
    // The shortcut for Run would otherwise ignore what the learner has typed here.
    'data-chords': selected === undefined || isChanged ? 'Mod+Enter' : undefined,
    onKeyDown: (event: KeyboardEvent) => {
      if (name === 'text' || event.ctrlKey || event.metaKey) sendOnEnter(event)
    },
    value: form[name],
    onChange: ({ target }: { target: { value: string } }) => change({ [name]: target.value }),
  })

  function send(replaced?: typeof selected): void {
    const typed = isCurlCommand(form.text) ? readCurlCommand(form.text, services) : form
    const draft = typeof typed === 'string' ? typed : readInputForm(typed)
    const atMs = form.atMs ?? replaced?.input.atMs ?? getNextInputMs()
    if (typeof draft === 'string') setProblem(draft)
    else if (sendNow) sendNow(draft)
    else
      setProblem(
        sendInput(draft, atMs, replaced && { ...replaced, input: getFormBase() ?? replaced.input }),
      )
  }
  function pasteCurl(event: ClipboardEvent): void {
    const text = event.clipboardData.getData('text')
    if (!isCurlCommand(text)) return
    event.preventDefault()
    const pasted = readCurlCommand(text, services)
    if (typeof pasted === 'string') setProblem(pasted)
    else sendStore.set({ form: pasted, selected: null })
  }
  function sendOnEnter(event: KeyboardEvent): void {
    if (event.key !== 'Enter' || event.shiftKey || event.nativeEvent.isComposing) return
    event.preventDefault()
    send()
  }

  return (
    <form
      className="send-form"
      aria-label={t('send.form')}
      onPaste={pasteCurl}
      onSubmit={(event) => {
        event.preventDefault()
        send()
      }}
    >
      <div className="send-row">
        <Select
          label={t('send.target')}
          value={getTarget(form)}
          options={[...targets].map(([value, it]) => ({
            value,
            label: it.field === 'sql' ? t('send.database', { name: it.to }) : it.to,
            group: t('send.group', { field: it.field }),
          }))}
          onChange={(value) =>
            startNewInput(examples[forms.findIndex((it) => getTarget(it) === value)])
          }
        />
        <textarea {...bind('text', t('send.text', { field }))} rows={1} />
        {ownExamples.length > 1 && (
          <Menu
            align="end"
            trigger={<IconButton icon="down" size={12} label={t('send.examples')} />}
          >
            {ownExamples.map((example, index) => (
              <MenuItem key={index} onSelect={() => startNewInput(example)}>
                {formatInputTitle(example)}
              </MenuItem>
            ))}
          </Menu>
        )}
        <Button type="submit" weight="primary">
          {t('send.send')}
        </Button>
      </div>
      {field === 'topic' && (
        <div className="send-row">
          <label>
            {t('send.key')} <input {...bind('key', t('send.key'))} placeholder="" />
          </label>
          <label>
            {t('send.messageId')}{' '}
            <input {...bind('messageId', t('send.messageId'))} placeholder={t('send.generated')} />
          </label>
        </div>
      )}
      {hasBody && <textarea {...bind('body', t('send.body'))} />}
      {hasHeaders && showsHeaders && <textarea {...bind('headers', t('send.headerLines'))} />}
      <div className="send-row send-options">
        {!sendNow && (
          <>
            {t('send.time')}
            <NumberField
              label={t('send.time')}
              value={form.atMs ?? getNextInputMs()}
              min={0}
              max={userInputLimits.atMs}
              width={6}
              unit="ms"
              onChange={(atMs) => change({ atMs })}
            />
          </>
        )}
        {t('send.copies')}
        <NumberField
          label={t('send.copies')}
          value={form.count}
          min={1}
          max={userInputLimits.copies}
          width={3}
          onChange={(count) => change({ count: Math.round(count) })}
        />
        {hasHeaders && (
          <Button
            weight="quiet"
            aria-expanded={showsHeaders}
            onClick={() => setShowsHeaders(!showsHeaders)}
          >
            {t('send.headers', { count: form.headers.split('\n').filter(Boolean).length })}
          </Button>
        )}
        <span className="grow" />
        {isChanged && (
          <Button tooltip={t('send.updateAbout')} onClick={() => send(selected)}>
            {t('send.update')}
          </Button>
        )}
      </div>
      {hasMalformedJson(form) && <p className="dim">{t('send.malformedJson')}</p>}
      {isChanged && <p className="dim">{t('send.notSent')}</p>}
      {problem && (
        <p className="send-problem" role="alert">
          {problem}
        </p>
      )}
    </form>
  )
}
