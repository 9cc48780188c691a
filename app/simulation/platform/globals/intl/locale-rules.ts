/** Refuses the locales and options whose output depends on the version of ICU. */
import { reportRefusal } from '../../report-refusal.ts'

export const defaultLocale = 'en-US'

export type Locales = string | readonly string[] | undefined

export function refuseFormat(feature: string, advice: string): never {
  const message = `${feature} is not available in the simulation, because its output differs between machines. ${advice}`
  throw reportRefusal(new RangeError(message))
}

/** The tag `default` is a common way to request the default locale. */
export function assertEnglish(locales: Locales): void {
  const [first = defaultLocale] = [locales ?? []].flat()
  if (!/^(en|en-US|default)$/i.test(first))
    refuseFormat(`The locale '${first}'`, `Use '${defaultLocale}'.`)
}
