import { Icon } from '../../base/controls/Icon.tsx'
import { t } from '../../base/i18n/translate.ts'
import { formatRaceUrlHash } from '../../base/store/race-url.ts'
import { NewLabButton } from '../../workspace/custom-labs/CustomLabButtons.tsx'
import { RecentRunList } from '../../workspace/run-history/PastRuns.tsx'
import { Page } from '../study/Page.tsx'
import { formatLevelCounts } from '../study/subject-labels.ts'
import { useSubjects } from '../study/subjects.ts'
import { LabGrid } from './LabGrid.tsx'

export function LabsPage() {
  const labs = useSubjects().subjects.filter(({ lab }) => lab)
  return (
    <Page name="labs-page">
      <header className="page-heading">
        <h1>{t('pages.labs')}</h1>
        <p className="grow">{t('catalogue.labsHelp')}</p>
        <small>{formatLevelCounts(labs)}</small>
        <a className="btn" href={formatRaceUrlHash()} title={t('races.description')}>
          <Icon name="database" size={13} />
          {t('races.title')}
        </a>
        <NewLabButton />
      </header>
      <LabGrid />
      <RecentRunList />
    </Page>
  )
}
