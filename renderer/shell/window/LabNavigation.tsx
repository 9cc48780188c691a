import { ItemTitle } from '../../base/controls/ItemTitle.tsx'
import { catalogueStore } from '../../base/store/catalog.ts'
import { getLabTitle } from '../../base/store/chapters.ts'
import { labStore } from '../../base/store/lab.ts'
import { parseLabUrlHash } from '../../base/store/url-state.ts'
import { useStore } from '../../create-store.ts'
import { areaStore } from '../../screens/study/area-store.ts'
import { useIncidents } from '../../screens/study/IncidentList.tsx'
import { LabMenu } from './LabMenu.tsx'
import { LayoutTabs } from './LayoutTabs.tsx'

/** The title and the tabs of the open lab. An incident has neither, because they name its cause. */
export function LabNavigation() {
  const catalogue = useStore(catalogueStore, (state) => state.catalogue)
  const id = useStore(labStore, (state) => state.id ?? '')
  // The design or the lab of a replay is not in the catalog.
  const unlisted = useStore(labStore, ({ contents }) => contents?.summary.title)
  // The address names the exercise before the lab has loaded.
  const answered = useStore(areaStore, ({ hash }) => parseLabUrlHash(hash).exercise)
  const incident = useIncidents().find(({ lab, exercise }) => lab === id && exercise === answered)
  if (incident) return <ItemTitle title={incident.symptom.replaceAll('`', '')} />
  if (catalogue === null && answered !== undefined) return null
  const listed = getLabTitle(catalogue, id)
  return (
    <>
      <LabMenu title={listed === id ? (unlisted ?? id) : listed} />
      <LayoutTabs />
    </>
  )
}
