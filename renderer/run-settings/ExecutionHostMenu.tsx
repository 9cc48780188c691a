import { formatShortcut } from '../commands/command-registry.ts'
import { Button } from '../controls/Button.tsx'
import { Menu, MenuRadioGroup } from '../controls/Menu.tsx'
import { useStore } from '../create-store.ts'
import { t } from '../i18n/translate.ts'
import { runSettingsStore, type ScenarioDescription } from '../store/run-settings.ts'

type HostName = 'simulation' | 'threads'

const setHost = (host: HostName) => runSettingsStore.set({ host })

/** Switches between the simulation and real threads. */
export function toggleExecutionHost(): void {
  setHost(runSettingsStore.get().host === 'threads' ? 'simulation' : 'threads')
}

/** Selects whether the next run is simulated or runs on real threads. */
export function ExecutionHostMenu({ scenario }: { scenario: ScenarioDescription }) {
  const host = useStore(runSettingsStore, (state) => state.host ?? 'simulation')
  const seconds = scenario.endMs / 1_000
  const name = host === 'simulation' ? t('run.simulation') : t('run.thisMachinesCores')
  return (
    <Menu
      side="top"
      trigger={
        <Button
          weight="quiet"
          icon="cores"
          tooltip={t('run.whatExecutesTheRun')}
          keys={formatShortcut('host')}
          aria-label={t('run.runsOn', { name })}
        >
          {name}
        </Button>
      }
    >
      <MenuRadioGroup<HostName>
        value={host}
        onChange={setHost}
        options={[
          {
            value: 'simulation',
            label: t('run.simulation'),
            about: t('run.simulatedTimeTheSame'),
          },
          {
            value: 'threads',
            label: t('run.thisMachinesCores'),
            about: t('run.aThreadForEach', { seconds }),
          },
        ]}
      />
    </Menu>
  )
}

/** The label that accompanies all figures from a run on real threads. */
export function MeasuredOnMachineLabel() {
  return <span title={t('run.oneThreadForEach')}>{t('run.measuredOnThisMachine')}</span>
}
