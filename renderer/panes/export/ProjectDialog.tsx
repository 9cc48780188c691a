/** Exports the displayed code as a Node.js project, or lists the lines that prevent it. */
import { type ReactNode, useEffect, useState } from 'react'
import { createZipArchive } from '../../../app/analysis/formats/zip.ts'
import type { ApiParams, ApiResult } from '../../../app/contract/api.ts'
import type {
  ExportedProject,
  ExportObstacle,
} from '../../../app/model/protocol/exported-project.ts'
import { Button } from '../../base/controls/Button.tsx'
import { CodeText } from '../../base/controls/CodeText.tsx'
import { Dialog } from '../../base/controls/Dialog.tsx'
import { downloadFile } from '../../base/controls/download.ts'
import { t } from '../../base/i18n/translate.ts'
import { labStore } from '../../base/store/lab.ts'
import { getRpcClient } from '../../base/store/rpc-client-and-notices.ts'
import { patternVariantName, userVariant } from '../../base/store/variant-files.ts'
import { getVariantLabel } from '../../base/store/variant-label.ts'
import { isDesktopApp } from '../../platform.ts'
import { getNextRunRequest } from '../../workspace/run-settings/start-and-stop-run.ts'
import './import-dialog.css'

export function ProjectDialog({
  open,
  onClose,
}: {
  open: boolean
  onClose: () => void
}): ReactNode {
  return (
    <Dialog
      open={open}
      onClose={onClose}
      title={t('actions.export-project')}
      className="data-dialog"
    >
      <ProjectExport onClose={onClose} />
    </Dialog>
  )
}

function getExportRequest(): ApiParams<'exportProject'> | null {
  const next = getNextRunRequest({ withInputs: false })
  if (next === null) return null
  const { history: _history, host: _host, ...request } = next
  return { ...request, faults: [] }
}

function downloadProject({ name, files }: ExportedProject): void {
  const entries = Object.entries(files).map(([file, text]) => ({
    name: `${name}/${file}`,
    bytes: new TextEncoder().encode(text),
  }))
  downloadFile(`${name}.zip`, [createZipArchive(entries)])
}

function ProjectExport({ onClose }: { onClose: () => void }): ReactNode {
  const [request] = useState(getExportRequest)
  const [result, setResult] = useState<ApiResult<'exportProject'> | null>(null)
  const [problem, setProblem] = useState('')
  const [isSaving, setIsSaving] = useState(false)
  useEffect(() => {
    if (request === null)
      setProblem(labStore.get().contents?.summary.problem?.message ?? t('run.noLabOpen'))
    else
      getRpcClient()
        .exportProject(request)
        .then(setResult, ({ message }) => setProblem(message))
  }, [request])

  async function save(): Promise<void> {
    setIsSaving(true)
    setProblem('')
    try {
      const { grant } = await getRpcClient().chooseFolder({ title: t('actions.export-project') })
      if (grant !== null) setResult(await getRpcClient().exportProject({ ...request!, grant }))
    } catch (error) {
      setProblem((error as Error).message)
    }
    setIsSaving(false)
  }

  const canSave = result?.folder === null && result.project.obstacles.length === 0
  return (
    <>
      <div className="data-body" role="status">
        {result ? (
          <Summary {...result} variant={request!.variant} />
        ) : (
          !problem && <p>{t('project.checking')}</p>
        )}
        {problem && <p className="data-problem">{problem}</p>}
      </div>
      <div className="data-actions">
        <Button data-first-focus onClick={onClose}>
          {t('controls.close')}
        </Button>
        {canSave && (
          <Button
            weight="primary"
            disabled={isSaving}
            onClick={isDesktopApp ? save : () => downloadProject(result.project)}
          >
            {isDesktopApp ? t('project.chooseFolder') : t('project.download')}
          </Button>
        )}
      </div>
    </>
  )
}

function Summary({
  project,
  folder,
  variant,
}: ApiResult<'exportProject'> & { variant: string }): ReactNode {
  const { services, servers, obstacles } = project
  if (obstacles.length > 0) return <Obstacles obstacles={obstacles} />
  if (folder !== null)
    return (
      <>
        <p>
          {t('project.saved')} <code className="data-path">{folder}</code>
        </p>
        <p>
          <CodeText text={t('project.nextSteps')} />
        </p>
      </>
    )
  return (
    <>
      <p>{t('project.about')}</p>
      <dl className="data-facts">
        <dt>{t('project.code')}</dt>
        <dd>
          {getVariantLabel(variant)}
          {variant !== patternVariantName && variant !== userVariant && (
            <p className="dim">{t('project.otherVariant')}</p>
          )}
        </dd>
        <dt>{t('project.services')}</dt>
        <dd>{services.join(', ')}</dd>
        <dt>{t('project.needs')}</dt>
        <dd>{t('project.dockerOr', { programs: ['Node.js', ...servers].join(', ') })}</dd>
      </dl>
    </>
  )
}

function Obstacles({ obstacles }: { obstacles: readonly ExportObstacle[] }): ReactNode {
  return (
    <>
      <p>{t('project.obstacles')}</p>
      <dl className="data-facts">
        {obstacles.map(({ file, line, message }) => (
          <div key={`${file}:${line}:${message}`}>
            <dt>
              <code>{`${file}:${line}`}</code>
            </dt>
            <dd>
              <CodeText text={message} />
            </dd>
          </div>
        ))}
      </dl>
    </>
  )
}
