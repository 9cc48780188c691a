import { formatShortcut, runCommand } from '../../base/commands/command-registry.ts'
import { Button, IconButton } from '../../base/controls/Button.tsx'
import { ItemTitle } from '../../base/controls/ItemTitle.tsx'
import { createLazyComponent } from '../../base/controls/lazy-component.tsx'
import {
  Menu,
  MenuCheckboxItem,
  MenuHeading,
  MenuItem,
  MenuRadioGroup,
  MenuSeparator,
} from '../../base/controls/Menu.tsx'
import { availableLanguages, getLanguageName } from '../../base/i18n/languages.ts'
import { t } from '../../base/i18n/translate.ts'
import { connectionStore } from '../../base/store/connection.ts'
import { isLabPage, labStore } from '../../base/store/lab.ts'
import { type ColorTheme, updatePreferences, usePreference } from '../../base/store/preferences.ts'
import { parseRaceUrlHash } from '../../base/store/race-url.ts'
import { useStore } from '../../create-store.ts'
import { AnswerNavigation } from '../../screens/answer/AnswerNavigation.tsx'
import { useAnswerAddress } from '../../screens/answer/use-answer-address.ts'
import { GuideNavigation } from '../../screens/guide/GuideNavigation.tsx'
import { useGuideAddress } from '../../screens/guide/use-guide-address.ts'
import { useInterviewAddress } from '../../screens/interview/use-interview-address.ts'
import { pageLocationStore } from '../../screens/study/page-location.ts'
import { EarlierWorkButton } from '../../workspace/earlier-work/EarlierWorkLinks.tsx'
import { LabNavigation } from './LabNavigation.tsx'
import { MainTabs } from './MainTabs.tsx'

const InterviewNavigation = createLazyComponent(
  async () => (await import('../../screens/interview/InterviewNavigation.tsx')).InterviewNavigation,
)

/** Contains the main tabs, the open item with its own tabs, search, and the menus. */
export function TopBar() {
  const guide = useGuideAddress()
  const interview = useInterviewAddress()
  const answer = useAnswerAddress()
  const isInLab = useStore(labStore, isLabPage)
  const isRacePage = useStore(pageLocationStore, ({ hash }) => parseRaceUrlHash(hash) !== null)
  return (
    <header className="top">
      <h1 className="mark">
        <a href="#/" title={t('app.homeTooltip')}>
          <Logo />
          <span>Orrery</span>
        </a>
      </h1>
      <MainTabs />
      <div className="top-item">
        {guide && <GuideNavigation address={guide} />}
        {interview && <InterviewNavigation challenge={interview.challenge} />}
        {answer && <AnswerNavigation challenge={answer.challenge} />}
        {isRacePage && !isInLab && <ItemTitle title={t('races.title')} />}
        {isInLab && <LabNavigation />}
      </div>
      <div className="top-end">
        <ConnectionStatus />
        {isInLab && <EarlierWorkButton />}
        <Button
          weight="quiet"
          icon="search"
          className="find"
          tooltip={t('app.openPalette')}
          aria-label={t('app.search')}
          onClick={() => runCommand('palette')}
        >
          <span>{t('app.search')}</span>
          <kbd data-hint={formatShortcut('palette')} />
        </Button>
        <HelpMenu />
        <AppearanceMenu />
      </div>
    </header>
  )
}

function ConnectionStatus() {
  const lost = useStore(connectionStore, (state) => state.lost)
  return (
    <span role="status" className="lost">
      {lost && t('app.notResponding')}
    </span>
  )
}

/** The logo: a sun, an orbit, and a planet. */
function Logo() {
  return (
    <svg width="18" height="18" viewBox="0 0 18 18" aria-hidden="true">
      <circle cx="9" cy="9" r="7" fill="none" stroke="currentColor" strokeWidth="1.4" />
      <circle cx="9" cy="9" r="2.4" fill="currentColor" />
      <circle cx="14" cy="4.1" r="2.2" fill="var(--accent)" stroke="var(--chrome)" />
    </svg>
  )
}

const getThemeOptions = (): readonly { value: ColorTheme; label: string }[] => [
  { value: 'system', label: t('app.systemTheme') },
  { value: 'dark', label: t('app.dark') },
  { value: 'light', label: t('app.light') },
]

/** Each language is listed under its native name, so that its speakers can find it. */
const getLanguageOptions = (): readonly { value: string; label: string }[] => [
  { value: system, label: t('app.systemTheme') },
  ...availableLanguages.map((language) => ({ value: language, label: getLanguageName(language) })),
]
const system = 'system'

function AppearanceMenu() {
  const theme = usePreference('theme')
  const language = usePreference('language')
  const density = usePreference('density')
  const singleKeys = usePreference('singleKeys')
  const opensInExplore = usePreference('opensInExplore')
  return (
    <Menu align="end" trigger={<IconButton icon="sun" label={t('app.appearance')} />}>
      <MenuRadioGroup
        value={theme}
        onChange={(value) => updatePreferences({ theme: value })}
        options={getThemeOptions()}
      />
      <MenuSeparator />
      <MenuHeading>{t('app.language')}</MenuHeading>
      <MenuRadioGroup
        value={language ?? system}
        onChange={(value) => updatePreferences({ language: value === system ? null : value })}
        options={getLanguageOptions()}
      />
      <div className="menu-head menu-note">{t('app.contentStaysEnglish')}</div>
      <MenuSeparator />
      <MenuCheckboxItem
        checked={density === 'compact'}
        onChange={(on) => updatePreferences({ density: on ? 'compact' : 'normal' })}
      >
        {t('app.compact')}
      </MenuCheckboxItem>
      <MenuCheckboxItem
        checked={singleKeys}
        onChange={(on) => updatePreferences({ singleKeys: on })}
      >
        {t('app.singleKeyShortcuts')}
      </MenuCheckboxItem>
      <MenuCheckboxItem
        checked={opensInExplore}
        onChange={(on) => updatePreferences({ opensInExplore: on })}
      >
        {t('app.opensInExplore')}
      </MenuCheckboxItem>
      <MenuItem onSelect={() => runCommand('reset-layout')}>{t('app.resetLayout')}</MenuItem>
    </Menu>
  )
}

function HelpMenu() {
  return (
    <Menu align="end" trigger={<IconButton icon="help" label={t('app.help')} />}>
      <MenuItem keys={formatShortcut('keys')} onSelect={() => runCommand('keys')}>
        {t('app.keys')}
      </MenuItem>
      <MenuItem onSelect={() => runCommand('learner-guide')}>{t('actions.learner-guide')}</MenuItem>
      <MenuItem onSelect={() => runCommand('teacher-guide')}>{t('actions.teacher-guide')}</MenuItem>
      <MenuItem keys={formatShortcut('manual')} onSelect={() => runCommand('manual')}>
        {t('actions.manual')}
      </MenuItem>
      <MenuItem onSelect={() => runCommand('about')}>{t('app.aboutOrrery')}</MenuItem>
    </Menu>
  )
}
