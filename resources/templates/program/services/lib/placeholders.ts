/** Fills the placeholders in the settings. The variable of each setting has its JSON. */
import { random } from 'orrery'

export type Values = Record<string, string | number | ReturnType<typeof JSON.rawJSON>>

/** Returns a setting, with the result of `convert` for the text of each number. */
const parseNumbers = (json: string, convert: (source: string) => unknown) =>
  JSON.parse(json, (_, value, context?: { source: string }) =>
    typeof value === 'number' ? convert(context!.source) : value,
  )

const toText = (value: Values[string]): string =>
  JSON.isRawJSON(value) ? value.rawJSON : String(value)

/**
 * Returns the JSON of a setting with its placeholders filled, and all else as it was written. A
 * value that consists of one placeholder keeps the type of that placeholder.
 */
export const fillJson = (setting: string, values: Values): string =>
  process.env[setting]!.replace(/"((?:[^"\\]|\\.)*)"(:?)/g, (_, text: string, colon: string) => {
    const whole = Object.keys(values).find((name) => text === `{${name}}`)
    if (whole !== undefined && colon === '') return JSON.stringify(values[whole])
    const filled = text.replace(/\{(\w+)\}/g, (placeholder, name: string) =>
      Object.hasOwn(values, name)
        ? JSON.stringify(toText(values[name]!)).slice(1, -1)
        : placeholder,
    )
    return `"${filled}"${colon}`
  })

/** Returns the value of a setting, in which each number is the text that was written. */
export const fill = (setting: string, values: Values = {}) =>
  parseNumbers(fillJson(setting, values), String)

export const fillHeaders = (values: Values): [name: string, value: string][] =>
  Object.entries(fill('headers', values)).map(([name, value]) => [name, String(value)])

export const createId = (number: number): string | number =>
  JSON.parse(fillJson('id', { uuid: crypto.randomUUID(), number }))

/** A history finds its subject by the ID, and a short number also occurs as other values. */
export const createLongId = (position: number): string | number => createId(48_210_000 + position)

/** Returns a random item of the setting `values`. */
export function chooseValues(): Values {
  const choices: Values[] = parseNumbers(process.env.values!, JSON.rawJSON)
  return choices.length === 0 ? {} : choices[random.integer(0, choices.length - 1)]!
}
