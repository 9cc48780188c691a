import { createObjectStoreClient } from 'orrery/storage'

export const objects = createObjectStoreClient('objects', { timeoutMs: 5000 })

export const getFileKey = (video: string): string => `uploads/${video}`

export const getSegmentKey = (video: string, position: number): string =>
  `segments/${video}/${position}`
