/** The palette entries that the renderer provides: commands and the open lab's settings. */
import type { LabContents } from '../../app/contract/api.ts'
import type { Place } from '../../app/search/lab-documents.ts'
import type { Findable } from '../../app/search/search-index.ts'
import { type ActionId, actions } from '../commands/command-table.ts'
import { languages, nameOf } from '../i18n/languages.ts'
import { t } from '../i18n/translate.ts'
import { variantsOf } from '../store/variant-files.ts'

/** A location in a lab to navigate to, or an action to perform. */
export type Goal =
  | Place
  | { readonly kind: 'action'; readonly action: ActionId }
  | { readonly kind: 'language'; readonly language: string | null }
  | { readonly kind: 'variant'; readonly variant: string }
  | { readonly kind: 'scenario'; readonly scenario: string }

type Entry = Findable<Goal>

/** Returns the commands that currently have a handler, except the one that opens the palette. */
export function actionEntries(hasHandler: (id: ActionId) => boolean): readonly Entry[] {
  return actions.flatMap(({ id }): readonly Entry[] => {
    if (id === 'palette' || !hasHandler(id)) return []
    return [{ ...createEntry('action', t(`actions.${id}`)), place: { kind: 'action', action: id } }]
  })
}

export function languageEntries(): readonly Entry[] {
  const system = { title: t('palette.languageAsTheSystem'), language: null }
  const others = languages.map((language) => {
    return { title: t('palette.language', { name: nameOf(language) }), language }
  })
  return [system, ...others].map(({ title, language }) => {
    return { ...createEntry('action', title), place: { kind: 'language', language } }
  })
}

/** Returns entries for the lab's variants, scenarios, and knobs. */
export function labEntries(contents: LabContents): readonly Entry[] {
  const { scenarios = [], knobs = [] } = contents.summary.description ?? {}
  return [
    ...variantsOf(contents).map((variant): Entry => {
      return {
        ...createEntry('action', t('palette.show', { variant })),
        place: { kind: 'variant', variant },
      }
    }),
    ...scenarios.map(({ id, title, about }): Entry => {
      return { ...createEntry('setting', title, about), place: { kind: 'scenario', scenario: id } }
    }),
    ...knobs.map(({ id, about }): Entry => {
      return { ...createEntry('setting', id, about), place: { kind: 'action', action: 'knobs' } }
    }),
  ]
}

const createEntry = (kind: Entry['kind'], title: string, text = '') => ({
  kind,
  lab: null,
  title,
  text,
})
