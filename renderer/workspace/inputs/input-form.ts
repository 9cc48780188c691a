/** Converts between an input and the texts of its form. */
import { parseCurl } from '../../../app/analysis/inputs/parse-curl.ts'
import type { InputDraft } from '../../../app/analysis/inputs/recorded-inputs.ts'
import { parseRequestLine } from '../../../app/model/protocol/user-inputs.ts'
import { t } from '../../base/i18n/translate.ts'

export interface InputForm {
  /** The field of the input that `text` fills. */
  readonly field: 'method' | 'topic' | 'sql' | 'command'
  readonly to: string
  readonly text: string
  readonly body: string
  /** One header on each line. */
  readonly headers: string
  readonly key: string
  readonly messageId: string
  readonly count: number
  /** Set if the user has typed a time. */
  readonly atMs?: number
}

export function toInputForm(draft: InputDraft): InputForm {
  const { to, body = '', key = '', messageId = '', count = 1 } = draft
  const field =
    (['topic', 'sql', 'command'] as const).find((it) => draft[it] !== undefined) ?? 'method'
  const headers = Object.entries(draft.headers ?? {})
    .map(([name, value]) => `${name}: ${value}`)
    .join('\n')
  return { field, to, text: draft[field] ?? '', body, headers, key, messageId, count }
}

/** A learner may type a whole URL. The form's own menu selects the service. */
const removeHost = (text: string): string =>
  text.replace(/^(\s*(?:\w+\s+)?)https?:\/\/[^/]*\/?/, '$1/')

export function listFormParts({ field, text }: InputForm): {
  hasBody: boolean
  hasHeaders: boolean
} {
  if (field !== 'method') return { hasBody: field === 'topic', hasHeaders: field === 'topic' }
  const http = parseRequestLine(removeHost(text))
  return { hasBody: http?.method !== 'GET' && http?.method !== 'HEAD', hasHeaders: http !== null }
}

/** Such a body can still be sent, because a learner may want to see how a service handles it. */
export function hasMalformedJson(form: InputForm): boolean {
  if (!listFormParts(form).hasBody || !/^\s*[{[]/.test(form.body)) return false
  try {
    JSON.parse(form.body)
    return false
  } catch {
    return true
  }
}

/** Returns the reason if the form cannot be sent. */
export function readInputForm(form: InputForm): InputDraft | string {
  const { field, to, body, key, messageId, count } = form
  const text = (field === 'method' ? removeHost(form.text) : form.text).trim()
  if (text === '') return t('send.emptyText', { field })
  const { hasBody, hasHeaders } = listFormParts(form)
  const headers: [string, string][] = []
  for (const line of hasHeaders ? form.headers.split('\n') : []) {
    const [, name, value = ''] = /^\s*([^\s:]+)\s*:\s*(.*?)\s*$/.exec(line) ?? []
    if (name !== undefined) headers.push([name, value])
    else if (line.trim() !== '') return t('send.invalidHeader', { line })
  }
  return {
    to,
    [field]: text,
    ...(hasBody && body !== '' && { body }),
    ...(headers.length > 0 && { headers: Object.fromEntries(headers) }),
    ...(field === 'topic' && key !== '' && { key }),
    ...(field === 'topic' && messageId !== '' && { messageId }),
    ...(count > 1 && { count }),
  }
}

/** A host that is not one of `services`, such as `localhost`, stands for the first of them. */
export function readCurlCommand(command: string, services: readonly string[]): InputForm | string {
  const parsed = parseCurl(command)
  if ('problem' in parsed) return t('send.curlProblem', { ...parsed })
  const { host, ...request } = parsed
  return toInputForm({ to: services.includes(host) ? host : services[0]!, ...request })
}
