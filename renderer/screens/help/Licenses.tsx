import { useEffect, useState } from 'react'
import type { ApiResult } from '../../../app/contract/api.ts'
import type { LicenseText } from '../../../app/contract/desktop.ts'
import { t } from '../../base/i18n/translate.ts'
import { getRpcClient, showError } from '../../base/store/rpc-client-and-notices.ts'
import { isDesktopApp } from '../../platform.ts'

const fetchText = async (file: string): Promise<string> => (await fetch(file)).text()

/** Splits the build's list of licenses at headings such as `## react - 19.3.1 (MIT)`. */
function splitLicenseList(markdown: string): LicenseText[] {
  const sections = markdown.split(/\n## (?=\S+ - \d)/).slice(1)
  const licenses = sections.map((section) => {
    const [name = '', ...lines] = section.split('\n')
    return { name: name.replace(' - ', ' '), text: lines.join('\n').trim() }
  })
  return licenses.sort((a, b) => a.name.localeCompare(b.name, 'en'))
}

/** Shows the licenses of Orrery and of everything that this installation includes. */
export function Licenses() {
  const [own, setOwn] = useState('')
  const [libraries, setLibraries] = useState<readonly LicenseText[]>([])
  const [runtime, setRuntime] = useState<ApiResult<'readRuntimeLicenses'> | null>(null)
  useEffect(() => {
    fetchText('LICENSE.txt').then(setOwn, showError)
    fetchText('licenses.md').then(splitLicenseList).then(setLibraries, showError)
    if (isDesktopApp) getRpcClient().readRuntimeLicenses().then(setRuntime, showError)
  }, [])
  return (
    <>
      <h1>{t('actions.licenses')}</h1>
      <h2>Orrery</h2>
      <pre lang="en">{own}</pre>
      <LicenseGroup title={t('help.libraries')} licenses={libraries} />
      <LicenseGroup title={t('help.electron')} licenses={runtime?.electron ?? []} />
    </>
  )
}

function LicenseGroup({ title, licenses }: { title: string; licenses: readonly LicenseText[] }) {
  if (licenses.length === 0) return null
  return (
    <>
      <h2>{title}</h2>
      {licenses.map((license, index) => (
        <License key={index} {...license} />
      ))}
    </>
  )
}

/** The text is rendered only while it is expanded, because Chromium's licenses fill 19 MB. */
function License({ name, text }: LicenseText) {
  const [isOpen, setOpen] = useState(false)
  return (
    <details lang="en" onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary>{name}</summary>
      {isOpen && <pre>{text}</pre>}
    </details>
  )
}
