import { Autocomplete } from '@base-ui/react/autocomplete'
import { useEffect, useMemo, useRef, useState } from 'react'
import { Finder, type Hit, inGroups, type Kind } from '../../app/search/search-index.ts'
import { titleOf } from '../catalogue/chapters.ts'
import { doersStore, keysOf } from '../commands/command-registry.ts'
import { Dialog } from '../controls/Dialog.tsx'
import { useStore } from '../create-store.ts'
import { t } from '../i18n/translate.ts'
import { client, tellFailure } from '../store/client.ts'
import { catalogueStore, labStore } from '../store/lab.ts'
import { actionEntries, type Goal, labEntries, languageEntries } from './entries.ts'
import { go } from './navigate.ts'
import './palette.css'

type Found = Hit<Goal>

/** Finds in everything there is to read, and what can be done, and goes there. */
export function Palette({ open, onClose }: { open: boolean; onClose: () => void }) {
  return (
    <Dialog open={open} onClose={onClose} title={t('palette.find')} bare className="palette">
      <Search onDone={onClose} />
    </Dialog>
  )
}

function Search({ onDone }: { onDone: () => void }) {
  const [query, setQuery] = useState('')
  const { items, isCurrent } = useFound(query)
  const choose = ({ place, sentence }: Found) => {
    onDone()
    // The dialog gives the focus back first; what is chosen may then take it.
    requestAnimationFrame(() => void go(place, sentence).catch(tellFailure))
  }
  // Who is quicker than the answer means its first hit, not what is still there from before.
  const isChosen = useRef(false)
  useEffect(() => {
    if (!isCurrent || !isChosen.current) return
    isChosen.current = false
    if (items[0] !== undefined) choose(items[0])
  })
  return (
    <Autocomplete.Root
      open
      inline
      items={items}
      filter={null}
      value={query}
      onValueChange={setQuery}
      itemToStringValue={({ title }: Found) => title}
      autoHighlight="always"
      keepHighlight
    >
      <Autocomplete.Input
        className="palette-input"
        placeholder={t('palette.findInLessonsCode')}
        aria-label={t('palette.find')}
        onKeyDown={({ key }) => {
          if (key === 'Enter' && !isCurrent) isChosen.current = true
        }}
      />
      <Autocomplete.Empty>
        {items.length === 0 && (
          <p className="empty">
            {isCurrent ? t('palette.nothingHasTheseWords') : t('palette.searching')}
          </p>
        )}
      </Autocomplete.Empty>
      <Autocomplete.List className="palette-list">
        {(hit: Found) => (
          <Autocomplete.Item
            key={keyOf(hit)}
            value={hit}
            className="menu-item"
            onClick={() => isChosen.current || choose(hit)}
          >
            <Shown hit={hit} />
          </Autocomplete.Item>
        )}
      </Autocomplete.List>
    </Autocomplete.Root>
  )
}

const keyOf = ({ kind, lab, title, sentence, place }: Found) =>
  JSON.stringify([kind, lab, title, sentence, place])

const kindWords = (): Readonly<Record<Kind, string>> => ({
  lab: t('palette.lab'),
  action: '',
  setting: t('palette.setting'),
  term: t('palette.term'),
  lesson: t('palette.lesson'),
  exercise: t('palette.exercise'),
  card: t('palette.card'),
  'own note': t('palette.yourNote'),
  'own code': t('palette.yourCode'),
  code: t('palette.code'),
})
/** Of these the title is what was looked for, of the others the sentence. */
const named: ReadonlySet<Kind> = new Set(['lab', 'action', 'setting', 'term', 'exercise', 'card'])

function Shown({ hit }: { hit: Found }) {
  const catalogue = useStore(catalogueStore, (state) => state.catalogue)
  const { kind, lab, title, place } = hit
  const sentence = <Sentence hit={hit} />
  const isNamed = named.has(kind)
  const from = lab === null || kind === 'lab' ? '' : titleOf(catalogue, lab)
  const where = isNamed ? from : [from, title].filter(Boolean).join(' · ')
  return (
    <>
      {isNamed && <b className="cut">{title}</b>}
      <span className={`sentence cut ${kind.endsWith('code') ? 'mono' : ''}`}>{sentence}</span>
      <span className="grow" />
      {place.kind === 'action' && <kbd>{keysOf(place.action)}</kbd>}
      <span className="where cut">{where}</span>
      <span className="group">{kindWords()[kind]}</span>
    </>
  )
}

function Sentence({ hit: { sentence, marks } }: { hit: Found }) {
  let from = 0
  const pieces = marks.flatMap(([begin, end]) => {
    const piece = [
      sentence.slice(from, begin),
      <mark key={begin}>{sentence.slice(begin, end)}</mark>,
    ]
    from = end
    return piece
  })
  return [...pieces, sentence.slice(from)]
}

/** What fits: all of it changes at once, when main has answered. */
function useFound(query: string): { items: readonly Found[]; isCurrent: boolean } {
  const { finder, all } = useOwn()
  const [found, setFound] = useState<{ query: string; items: readonly Found[] }>()
  useEffect(() => {
    let isWanted = true
    let timer: ReturnType<typeof setTimeout> | undefined
    const { id, variant, file } = labStore.get()
    const asked = { query, lab: id, shown: { variant, file } }
    const ask = () =>
      client()
        .find(asked)
        .then(({ hits, isWhole }) => {
          if (!isWanted) return
          const items = inGroups([...finder.find(query), ...hits])
          // That nothing has these words is known when all was read.
          if (isWhole || items.length > 0) setFound({ query, items })
          if (!isWhole) timer = setTimeout(ask, againMs)
        }, tellFailure)
    void ask()
    return () => {
      isWanted = false
      clearTimeout(timer)
    }
  }, [query, finder])
  if (query.trim() === '') return { items: all, isCurrent: true }
  return { items: found?.items ?? none, isCurrent: found?.query === query }
}

const none: readonly Found[] = []
/** How soon more is asked for while main still reads its labs. */
const againMs = 400

/** What the window itself can do, to be searched; and all of it with the labs, to choose from. */
function useOwn(): { finder: Finder<Goal>; all: readonly Found[] } {
  const contents = useStore(labStore, (state) => state.contents)
  const catalogue = useStore(catalogueStore, (state) => state.catalogue)
  const doers = useStore(doersStore, (state) => state.doers)
  return useMemo(() => {
    const entries = [
      ...actionEntries((id) => doers.has(id)),
      ...languageEntries(),
      ...(contents ? labEntries(contents) : []),
    ]
    const finder = new Finder<Goal>()
    finder.give('window', entries)
    const labs = (catalogue?.labs ?? []).map(({ id, title, summary }) => {
      const place = { kind: 'lab', lab: id } as const
      return { kind: 'lab', lab: id, title, text: summary, place } as const
    })
    const all = [...entries, ...labs].map(({ text: sentence, ...one }) => {
      return { ...one, sentence, marks: [], isExact: true }
    })
    return { finder, all }
  }, [contents, catalogue, doers])
}
