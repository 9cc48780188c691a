/** The form in which the history records a transfer. */
import type { Operation } from '../judge/history.ts'

export interface FileUpload {
  key: string
  chunks: string[]
}

export interface Segment {
  video: string
  position: number
}

export interface Content {
  body: string
  sizeBytes: number
}

export type Download = Operation<Segment, Content>

export const uploadMethod = 'PUT file'
export const downloadMethod = 'GET segment'
