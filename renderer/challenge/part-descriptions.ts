/** Describes the price, the capacity, and the use of each kind of machine. */
import type { SystemPart } from '../../app/challenge/edit-system.ts'
import { challengePlatform as platform } from '../../app/challenge/platform.ts'
import { t } from '../i18n/translate.ts'

export function describeOffer(kind: SystemPart['kind'] | 'readReplica', size = 'small') {
  const { prices, sizes, cacheSizes, cpu, broker } = platform
  const dollars = (amount: number) => t('challenge.dollars', { amount })
  const toRate = (ms: number) => Math.round(1_000 / ms)
  switch (kind) {
    case 'service': {
      const { price, cores, memoryKb } = sizes[size]!
      const rate = toRate(cpu.requestMs / cores)
      return { price: dollars(price), capacity: t('challenge.serviceCapacity', { rate, memoryKb }) }
    }
    case 'database':
      return {
        price: dollars(prices.database),
        capacity: t('challenge.databaseCapacity', { reads: 135, writes: 50 }),
      }
    case 'readReplica':
      return {
        price: dollars(prices.readReplica),
        capacity: t('challenge.replicaCapacity', { reads: 135 }),
      }
    case 'cache': {
      const { price, memoryKb } = cacheSizes[size]!
      return {
        price: dollars(price),
        capacity: t('challenge.cacheCapacity', { rate: 1000, memoryKb }),
      }
    }
    case 'broker': {
      const values = { rate: toRate(broker.messageMs), storageKb: broker.storageKb }
      return { price: dollars(prices.broker), capacity: t('challenge.brokerCapacity', values) }
    }
    case 'log':
      return {
        price: t('challenge.perPartition', { amount: prices.partition }),
        capacity: t('challenge.logCapacity', { rate: toRate(broker.logRecordMs) }),
      }
    case 'objectStore':
      return {
        price: t('challenge.withCdnPrice', { amount: prices.objectStore, cdn: prices.cdn }),
        capacity: t('challenge.objectStoreCapacity'),
      }
  }
}
