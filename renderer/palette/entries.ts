/** What the window itself has to be found: actions, and settings of the open lab. */
import type { LabContents } from '../../app/contract/api.ts'
import type { Place } from '../../app/search/lab-documents.ts'
import type { Findable } from '../../app/search/search-index.ts'
import { type ActionId, actions } from '../commands/command-table.ts'
import { languages, nameOf } from '../i18n/languages.ts'
import { t } from '../i18n/translate.ts'
import { variantsOf } from '../store/variant-files.ts'

/** Where a hit leads: into a lab, or to something that is done at once. */
export type Goal =
  | Place
  | { readonly kind: 'action'; readonly action: ActionId }
  | { readonly kind: 'language'; readonly language: string | null }
  | { readonly kind: 'variant'; readonly variant: string }
  | { readonly kind: 'scenario'; readonly scenario: string }

/** Something that the window does. */
type Entry = Findable<Goal>

/** Actions that something can do now; the palette itself is open. */
export function actionEntries(canDo: (id: ActionId) => boolean): readonly Entry[] {
  return actions.flatMap(({ id }): readonly Entry[] => {
    if (id === 'palette' || !canDo(id)) return []
    return [{ ...own('action', t(`actions.${id}`)), place: { kind: 'action', action: id } }]
  })
}

/** The languages that the window can speak. */
export function languageEntries(): readonly Entry[] {
  const system = { title: t('palette.languageAsTheSystem'), language: null }
  const others = languages.map((language) => {
    return { title: t('palette.language', { name: nameOf(language) }), language }
  })
  return [system, ...others].map(({ title, language }) => {
    return { ...own('action', title), place: { kind: 'language', language } }
  })
}

/** Variants to show, and what the next run can be set to. */
export function labEntries(contents: LabContents): readonly Entry[] {
  const { scenarios = [], knobs = [] } = contents.summary.description ?? {}
  return [
    ...variantsOf(contents).map((variant): Entry => {
      return {
        ...own('action', t('palette.show', { variant })),
        place: { kind: 'variant', variant },
      }
    }),
    ...scenarios.map(({ id, title, about }): Entry => {
      return { ...own('setting', title, about), place: { kind: 'scenario', scenario: id } }
    }),
    ...knobs.map(({ id, about }): Entry => {
      return { ...own('setting', id, about), place: { kind: 'action', action: 'knobs' } }
    }),
  ]
}

const own = (kind: Entry['kind'], title: string, text = '') => ({ kind, lab: null, title, text })
