import type { PartitionAt } from '../../../app/trace/indexes/partitions.ts'
import { useRun } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import { mostPartitions } from './nodes.ts'

/** Records that are drawn one by one: the last of a partition. */
const drawn = 8

/** A log: a line for each partition, with its last records and how far they have been read. */
export function PartitionRows({ topic }: { topic: string }) {
  const readings = useRun((run) => run.readings)
  const row = useRun((run) => run.cursorRow)
  return readings.partitions
    .at(topic, row)
    .slice(0, mostPartitions)
    .map((partition) => <PartitionRow key={partition.number} partition={partition} />)
}

/** Records that the slowest group has still to read are full. */
function PartitionRow({ partition }: { partition: PartitionAt }) {
  const { number, first, end, readers } = partition
  const next = Math.min(end, ...readers.map((reader) => reader.next))
  const from = Math.max(0, end - drawn)
  const told = readers
    .map((reader) => t('map.at', { group: reader.group, next: reader.next }))
    .join(', ')
  return (
    <span className="map-fact map-partition" title={told}>
      <span className="num">{number}</span>
      <span className="map-waiting" aria-hidden="true">
        {Array.from({ length: drawn }, (_, i) => from + i).map((offset) => (
          <i key={offset} className={recordClass(offset, first, next, end)} />
        ))}
      </span>
      <b className="num">{end}</b>
      <span className="hidden-text">{` ${t('map.recordsInPartition', { number, told })}`}</span>
    </span>
  )
}

function recordClass(offset: number, first: number, next: number, end: number) {
  if (offset >= end || offset < first) return 'none'
  return offset < next ? undefined : 'full'
}
