import { formatShortcut, runCommand } from '../../base/commands/command-registry.ts'
import { Button } from '../../base/controls/Button.tsx'
import { Select } from '../../base/controls/Select.tsx'
import { t } from '../../base/i18n/translate.ts'
import { formatRaceUrlHash } from '../../base/store/race-url.ts'
import { showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { useStore } from '../../create-store.ts'
import { findRaceExample, getStartingText, ownFileName, raceExamples } from './race-examples.ts'
import { editRaceFile, getRaceText, raceFilesStore } from './race-files.ts'

function resetExample(name: string): void {
  const text = getRaceText(name)
  editRaceFile(name, getStartingText(name))
  showNotice(t('races.wasReset'), {
    action: { label: t('app.undo'), run: () => editRaceFile(name, text) },
  })
}

/** Chooses the text, and starts or stops its search. */
export function RaceToolbar({ name, isRunning }: { name: string; isRunning: boolean }) {
  const { texts, saving, isConnected } = useStore(raceFilesStore, (state) => state)
  const ownNames = [...new Set([ownFileName, name, ...texts!.keys()])]
  const options = [
    ...ownNames
      .filter((value) => !findRaceExample(value))
      .map((value) => ({ value, label: value === ownFileName ? t('races.own') : `${value}.sql` })),
    ...raceExamples.map(({ name: value, title }) => ({
      value,
      label: texts!.has(value) ? t('races.edited', { title }) : title,
      group: t('races.examples'),
    })),
  ]
  const isEdited = texts!.has(name)
  const command = isRunning ? 'stop' : 'run'
  return (
    <div className="race-toolbar row">
      <Select
        label={t('races.choose')}
        value={name}
        options={options}
        onChange={(chosen) => location.replace(formatRaceUrlHash(chosen))}
      />
      <span className="grow" />
      {(isEdited || saving === 'notSaved') && <span className="dim">{t(`editor.${saving}`)}</span>}
      {isEdited && findRaceExample(name) && (
        <Button weight="quiet" onClick={() => resetExample(name)}>
          {t('races.reset')}
        </Button>
      )}
      <Button
        weight={isRunning ? 'plain' : 'primary'}
        icon={isRunning ? 'stop' : 'play'}
        disabled={!isConnected}
        onClick={() => runCommand(command)}
      >
        {isRunning ? t('races.stop') : t('races.run')}
        <kbd data-hint={formatShortcut(command)} />
      </Button>
    </div>
  )
}
