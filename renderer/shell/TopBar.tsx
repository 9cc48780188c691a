import { useEffect } from 'react'
import { chapterOf, titleOf } from '../catalogue/chapters.ts'
import { act, keysOf } from '../commands/command-registry.ts'
import { Button, IconButton } from '../controls/Button.tsx'
import { Icon } from '../controls/Icon.tsx'
import { Menu, MenuChoice, MenuHead, MenuItem, MenuLine, MenuSwitch } from '../controls/Menu.tsx'
import { useStore } from '../create-store.ts'
import { languages, nameOf } from '../i18n/languages.ts'
import { t } from '../i18n/translate.ts'
import { catalogueStore, labStore } from '../store/lab.ts'
import { prefer, type Theme, usePreference } from '../store/preferences.ts'
import { connectionStore } from './connection.ts'

/** The window's head: the way home, the open lab, search, appearance and help. */
export function TopBar() {
  return (
    <header className="top">
      <h1 className="mark">
        <a href="#/" title={t('app.theFirstPageWith')}>
          <Mark />
          Orrery
        </a>
      </h1>
      <Breadcrumb />
      <span className="grow" />
      <Connection />
      <button type="button" className="find" onClick={() => act('palette')} data-tour="find">
        <Icon name="search" size={14} />
        <span className="cut">{t('app.findALabA')}</span>
        <kbd>{keysOf('palette')}</kbd>
      </button>
      <IconButton
        icon="keys"
        label={t('app.keys')}
        keys={keysOf('keys')}
        onClick={() => act('keys')}
      />
      <Appearance />
    </header>
  )
}

function Connection() {
  const lost = useStore(connectionStore, (state) => state.lost)
  return (
    <span role="status" className="lost">
      {lost && t('app.orreryDoesNotAnswer')}
    </span>
  )
}

/** A sun, a planet's way, and the planet on it. */
function Mark() {
  return (
    <svg width="18" height="18" viewBox="0 0 18 18" aria-hidden="true">
      <circle cx="9" cy="9" r="7" fill="none" stroke="currentColor" strokeWidth="1.4" />
      <circle cx="9" cy="9" r="2.4" fill="currentColor" />
      <circle cx="14" cy="4.1" r="2.2" fill="var(--accent)" stroke="var(--chrome)" />
    </svg>
  )
}

/** Chapter and lab; the lab's name opens the others. */
function Breadcrumb() {
  const catalogue = useStore(catalogueStore, (state) => state.catalogue)
  const id = useStore(labStore, (state) => state.id)
  const title = id === null ? null : titleOf(catalogue, id)
  // Tabs, bookmarks and the way back are told apart by it.
  useEffect(() => {
    document.title = [title, 'Orrery'].filter(Boolean).join(' · ')
  }, [title])
  if (id === null) return null
  const chapter = catalogue && chapterOf(catalogue, id)
  return (
    <nav className="crumb" aria-label={t('app.whereYouAre')}>
      {chapter && (
        <>
          <i aria-hidden="true">/</i>
          <span className="chapter cut">{chapter}</span>
        </>
      )}
      <i aria-hidden="true">/</i>
      <Button
        weight="quiet"
        tip={t('app.allLabs')}
        keys={keysOf('catalogue')}
        onClick={() => act('catalogue')}
      >
        <b className="cut">{title}</b>
        <Icon name="down" size={12} />
      </Button>
    </nav>
  )
}

const themes = (): readonly { value: Theme; label: string }[] => [
  { value: 'system', label: t('app.asTheSystem') },
  { value: 'dark', label: t('app.dark') },
  { value: 'light', label: t('app.light') },
]

/** Each language by its own name: whoever reads only that one finds it. */
const spoken = (): readonly { value: string; label: string }[] => [
  { value: system, label: t('app.asTheSystem') },
  ...languages.map((language) => ({ value: language, label: nameOf(language) })),
]
const system = 'system'

function Appearance() {
  const theme = usePreference('theme')
  const language = usePreference('language')
  const density = usePreference('density')
  const singleKeys = usePreference('singleKeys')
  return (
    <Menu align="end" trigger={<IconButton icon="sun" label={t('app.appearanceAndHelp')} />}>
      <MenuChoice value={theme} onChange={(value) => prefer({ theme: value })} options={themes()} />
      <MenuLine />
      <MenuHead>{t('app.language')}</MenuHead>
      <MenuChoice
        value={language ?? system}
        onChange={(value) => prefer({ language: value === system ? null : value })}
        options={spoken()}
      />
      <MenuLine />
      <MenuSwitch
        checked={density === 'compact'}
        onChange={(on) => prefer({ density: on ? 'compact' : 'normal' })}
      >
        {t('app.compact')}
      </MenuSwitch>
      <MenuSwitch checked={singleKeys} onChange={(on) => prefer({ singleKeys: on })}>
        {t('app.singleKeyShortcuts')}
      </MenuSwitch>
      <MenuItem onSelect={() => act('reset-layout')}>{t('app.resetTheLayout')}</MenuItem>
      <MenuLine />
      <MenuItem keys={keysOf('keys')} onSelect={() => act('keys')}>
        {t('app.keys')}
      </MenuItem>
      <MenuItem onSelect={() => act('tour')}>{t('app.tour')}</MenuItem>
      <MenuItem onSelect={() => act('about')}>{t('app.aboutOrrery')}</MenuItem>
    </Menu>
  )
}
