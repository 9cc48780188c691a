/** Takes the place of the editor if the learner solves an exercise in another language. */
import { useState } from 'react'
import { Button } from '../../../base/controls/Button.tsx'
import { ErrorBoundary } from '../../../base/controls/ErrorBoundary.tsx'
import { t } from '../../../base/i18n/translate.ts'
import { getRpcClient, showError } from '../../../base/store/rpc-client-and-notices.ts'
import { isDesktopApp } from '../../../platform.ts'
import { MarkdownLine } from '../Markdown.tsx'
import type { ExerciseState } from '../use-exercise-state.ts'
import { CopyButton } from './CopyButton.tsx'
import { hasStarted, ProgramResult } from './ProgramResult.tsx'
import type { ProgramState } from './use-program.ts'

/** A program that has run is set up, so its result can take the place of the instructions. */
function hasProgramRun(status: ProgramState['status']): boolean {
  const check = status?.check
  return check?.kind === 'finished' ? hasStarted(check.report) : check?.kind === 'running'
}

export function ProgramPane({ state, program }: { state: ExerciseState; program: ProgramState }) {
  const { status } = program
  return (
    <div className="solve-answer program col" data-has-run={hasProgramRun(status)}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard */}
      <section className="program-brief" aria-label={t('program.title')} tabIndex={0}>
        <Provisions program={program} />
        <div className="program-steps">
          <h2>{t('program.checkIt')}</h2>
          {status?.isCreated === false && <NewFolder program={program} folder={status.folder} />}
          {status?.isCreated && <Commands program={program} folder={status.folder} />}
        </div>
      </section>
      {status?.isCreated && (
        <ErrorBoundary name="result.json" resetKey={status.check}>
          <ProgramResult state={state} program={program} check={status.check} />
        </ErrorBoundary>
      )}
    </div>
  )
}

function Provisions({ program }: { program: ProgramState }) {
  return (
    <div>
      <h2>{t('program.provides')}</h2>
      <dl className="program-provisions">
        {program.contract.provides.map(({ kind, name, text }) => (
          <div key={`${kind} ${name}`}>
            <dt>{t('program.provision', { kind })}</dt>
            <dd>
              {name && <code className="program-name">{name}</code>}
              <MarkdownLine text={text} />
            </dd>
          </div>
        ))}
      </dl>
    </div>
  )
}

function NewFolder({ program, folder }: { program: ProgramState; folder: string }) {
  const [problem, setProblem] = useState('')
  const [isBusy, setBusy] = useState(false)
  async function create(choosesPlace: boolean): Promise<void> {
    const client = getRpcClient()
    setBusy(true)
    try {
      const title = t('program.createFolder')
      const { grant } = choosesPlace ? await client.chooseFolder({ title }) : { grant: undefined }
      if (grant !== null)
        program.setStatus(await client.createStarterFolder({ ...program.key, grant }))
    } catch (error) {
      setProblem((error as Error).message)
    }
    setBusy(false)
  }
  return (
    <>
      <p>{t('program.aboutFolder')}</p>
      <div className="program-box">
        <code>{folder}</code>
      </div>
      <div className="program-buttons">
        <Button weight="primary" disabled={isBusy} onClick={() => void create(false)}>
          {t('program.createFolder')}
        </Button>
        {isDesktopApp && (
          <Button weight="quiet" disabled={isBusy} onClick={() => void create(true)}>
            {t('program.otherPlace')}
          </Button>
        )}
      </div>
      {problem && (
        <p className="program-problem" role="alert">
          {problem}
        </p>
      )}
    </>
  )
}

function Commands({ program, folder }: { program: ProgramState; folder: string }) {
  const { setupCommands, checkCommand } = program.starter
  const openFolder = async (): Promise<void> => {
    await getRpcClient().openFolder(await getRpcClient().grantStarterFolder(program.key))
  }
  const needsSetup = !hasProgramRun(program.status)
  return (
    <>
      <p>{t('program.editThere')}</p>
      <div className="program-box">
        <code>{folder}</code>
        {isDesktopApp ? (
          <button
            type="button"
            className="program-action"
            onClick={() => void openFolder().catch(showError)}
          >
            {t('program.openFolder')}
          </button>
        ) : (
          <CopyButton subject={folder} text={folder} />
        )}
      </div>
      {needsSetup && <Command label={t('program.setUp')} text={setupCommands.join(' && ')} />}
      <Command label={t('program.runThere')} text={checkCommand} />
      <p>{t('program.noSandbox')}</p>
    </>
  )
}

function Command({ label, text }: { label: string; text: string }) {
  return (
    <>
      <p>{label}</p>
      <div className="program-box">
        <code>
          {text
            .split(/( )/)
            .map((word, index) => (word === ' ' ? word : <span key={index}>{word}</span>))}
        </code>
        <CopyButton subject={label} text={text} />
      </div>
    </>
  )
}
