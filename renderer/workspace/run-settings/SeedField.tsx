import { formatShortcut } from '../../base/commands/command-registry.ts'
import { IconButton } from '../../base/controls/Button.tsx'
import { NumberField } from '../../base/controls/NumberField.tsx'
import { t } from '../../base/i18n/translate.ts'
import { randomizeSeed, type ScenarioDescription, setSeed } from '../../base/store/run-settings.ts'

/**
 * Edits the seed of the next run, with buttons to randomize it and to restore the scenario's seed.
 */
export function SeedField({ seed, scenario }: { seed: number; scenario: ScenarioDescription }) {
  return (
    <span className="seed">
      <span aria-hidden="true">{t('run.seed')}</span>
      <NumberField
        label={t('run.seedField')}
        value={seed}
        min={0}
        max={Number.MAX_SAFE_INTEGER}
        width={Math.max(2, String(seed).length)}
        isInteger
        onChange={setSeed}
      />
      <IconButton
        icon="dice"
        label={t('run.newSeed')}
        keys={formatShortcut('new-seed')}
        onClick={randomizeSeed}
      />
      {seed !== scenario.seed && (
        <IconButton
          icon="cross"
          size={12}
          label={t('run.resetSeed', { seed: scenario.seed })}
          onClick={() => setSeed(scenario.seed)}
        />
      )}
    </span>
  )
}
