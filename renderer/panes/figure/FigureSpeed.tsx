import { useCommandHandlers } from '../../base/commands/command-registry.ts'
import { Select } from '../../base/controls/Select.tsx'
import { t } from '../../base/i18n/translate.ts'
import { useStore } from '../../create-store.ts'
import { figureSpeedStore } from './figure-playback.ts'

const speeds = [0.25, 0.5, 1, 2, 4]

export function FigureSpeed() {
  const speed = useStore(figureSpeedStore, (state) => state.speed)
  const step = (by: number) =>
    figureSpeedStore.set({ speed: speeds[speeds.indexOf(speed) + by] ?? speed })
  useCommandHandlers({ faster: () => step(1), slower: () => step(-1) })
  return (
    <Select
      quiet
      label={t('figure.speed')}
      value={String(speed)}
      options={speeds.map((factor) => ({
        value: String(factor),
        label: t('figure.speedFactor', { factor }),
      }))}
      onChange={(value) => figureSpeedStore.set({ speed: Number(value) })}
    />
  )
}
