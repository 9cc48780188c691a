/** The parts of the top bar while a guide is open. */

import { Tabs } from '@base-ui/react/tabs'
import { useEffect } from 'react'
import { formatGuideUrlHash, type GuideAddress } from '../../../app/content/guide/guide-url.ts'
import { Button } from '../../base/controls/Button.tsx'
import { Icon } from '../../base/controls/Icon.tsx'
import { Menu, MenuItem } from '../../base/controls/Menu.tsx'
import { t } from '../../base/i18n/translate.ts'
import { catalogueStore } from '../../base/store/catalog.ts'
import { useStore } from '../../create-store.ts'
import { ReturnLink } from '../study/PageNavigation.tsx'

const openGuide = (address: GuideAddress): void => location.assign(formatGuideUrlHash(address))

export function GuideBreadcrumb({ address }: { address: GuideAddress }) {
  const guides = useStore(catalogueStore, ({ catalogue }) => catalogue?.guides)
  const title = guides?.find(({ id }) => id === address.guide)?.title ?? address.guide
  useEffect(() => {
    document.title = [title, 'Orrery'].join(' · ')
  }, [title])
  return (
    <nav className="crumb" aria-label={t('app.breadcrumb')}>
      <i aria-hidden="true">/</i>
      <ReturnLink />
      <i aria-hidden="true">/</i>
      <Menu
        trigger={
          <Button weight="quiet">
            <b className="cut">{title}</b>
            <Icon name="down" size={13} />
          </Button>
        }
      >
        {guides?.map((guide) => (
          <MenuItem key={guide.id} onSelect={() => openGuide({ guide: guide.id })}>
            {guide.title}
          </MenuItem>
        ))}
      </Menu>
    </nav>
  )
}

export function GuideTabs({ address: { guide, tab } }: { address: GuideAddress }) {
  const guides = useStore(catalogueStore, ({ catalogue }) => catalogue?.guides)
  const hasPractice = guides?.find(({ id }) => id === guide)?.hasPractice
  const tabs = ([undefined, 'practice', 'cards'] as const).filter(
    (id) => id !== 'practice' || hasPractice,
  )
  return (
    <Tabs.Root value={tab ?? 'read'} className="layout-tabs">
      <Tabs.List className="tabs" aria-label={t('layouts.label')}>
        {tabs.map((id) => (
          <Tabs.Tab
            key={id ?? 'read'}
            value={id ?? 'read'}
            className="tab"
            onClick={() => openGuide({ guide, tab: id })}
          >
            {id === 'practice' ? t('guide.practice') : t(`layouts.${id ?? 'read'}`)}
          </Tabs.Tab>
        ))}
      </Tabs.List>
    </Tabs.Root>
  )
}
