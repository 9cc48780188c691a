import type { CourseRecord } from '../../../app/contract/courses.ts'
import { catalogueStore } from '../../base/store/catalog.ts'
import { getRpcClient, showError } from '../../base/store/rpc-client-and-notices.ts'

/** Saves a section as read or as the current position, and updates the catalog. */
export function saveCourseProgress(record: Omit<CourseRecord, 'at'>): void {
  const at = new Date().toISOString()
  getRpcClient()
    .saveCourseRecord({ record: { ...record, at } })
    .then((summary) => {
      const { catalogue } = catalogueStore.get()
      const courses = catalogue?.courses?.map((old) => (old.id === summary.id ? summary : old))
      if (catalogue && courses) catalogueStore.set({ catalogue: { ...catalogue, courses } })
    }, showError)
}
