import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { getServiceColorByName } from '../../base/theme/colors.ts'
import { useStore } from '../../create-store.ts'
import { LabThumbnail } from './LabThumbnail.tsx'
import './figure-placeholder.css'

/** Shows a preview of the figure and the lab's services until the first run has finished. */
export function FigurePlaceholder() {
  const lab = useStore(labStore, ({ contents }) => contents?.summary)
  const services = lab?.description?.services ?? []
  return (
    <div className="figure-placeholder">
      {lab && !lab.own && <LabThumbnail lab={lab} />}
      <ul>
        {services.map((name) => (
          <li key={name}>
            <i style={{ background: getServiceColorByName(services, name) }} />
            {name}
          </li>
        ))}
      </ul>
      <span className="dim">{t('figure.running')}</span>
    </div>
  )
}
