import type { CacheHistory, StoreMoment } from '../../../../app/model/trace/store-history.ts'
import { formatDuration } from '../../../../app/model/trace/text/format-value.ts'
import { Button } from '../../../base/controls/Button.tsx'
import { t } from '../../../base/i18n/translate.ts'
import { useRun } from '../../../workspace/current-run/use-run.ts'
import { openInTrace } from '../../../workspace/stepping/stepping-store.ts'
import { getInstanceSnapshot } from '../map/map-state.ts'
import { useLaneColors } from '../use-displayed-lanes.ts'
import { DataSection, ExpandableRow, ItemTable } from './DataSection.tsx'
import { type CachedKey, readCache } from './read-stores.ts'

export function CacheSection({ cache, now }: { cache: CacheHistory; now: StoreMoment }) {
  const getColor = useLaneColors()
  const state = useRun((run) => getInstanceSnapshot(run.indexes, cache.lane, run.cursorRow).state)
  const isDown = state === 'crashed' || state === 'gone' || state === 'starting'
  const keys = isDown ? [] : readCache(cache, now)
  return (
    <DataSection
      name={cache.name}
      kind={t('stores.cache')}
      summary={isDown ? t('map.state', { state }) : t('stores.keyCount', { count: keys.length })}
      color={getColor(cache.lane)}
      matches={({ owners = [] }) => owners.includes(cache.name)}
      rowCount={keys.length}
    >
      {(maxRows) => (
        <ItemTable columns={[t('stores.key'), t('stores.ttl'), t('stores.value')]}>
          {keys.slice(0, maxRows).map((item) => (
            <KeyRow key={item.version.key} {...item} />
          ))}
        </ItemTable>
      )}
    </DataSection>
  )
}

function KeyRow({ version: { key, type, size, text, writeEvent }, ttlMs }: CachedKey) {
  const ttl = ttlMs === Infinity ? t('stores.none') : formatDuration(ttlMs * 1000)
  const description = size === undefined ? type : t('stores.collection', { type, size })
  const preview = size === undefined ? text : `${description}: ${text.replaceAll('\n', ', ')}`
  return (
    <ExpandableRow name={key} cells={[ttl, preview]}>
      <dl>
        <dt>{t('stores.key')}</dt>
        <dd>{key}</dd>
        <dt>{t('stores.type')}</dt>
        <dd>{description}</dd>
        <dt>{t('stores.value')}</dt>
        <dd>{text}</dd>
      </dl>
      {writeEvent > 0 && (
        <div className="data-item-actions">
          <Button onClick={() => openInTrace(writeEvent)}>{t('stores.showWrite')}</Button>
        </div>
      )}
    </ExpandableRow>
  )
}
