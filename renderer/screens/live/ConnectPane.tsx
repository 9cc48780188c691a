import type { ReactNode } from 'react'
import {
  formatPythonConsumer,
  formatShellCommand,
  listGrpcCommands,
  type Shell,
} from '../../../app/analysis/inputs/shell-commands.ts'
import type { LiveAccess, LiveStep } from '../../../app/model/protocol/live-types.ts'
import { CodeText } from '../../base/controls/CodeText.tsx'
import { t } from '../../base/i18n/translate.ts'
import { showVariant } from '../../base/store/displayed-code.ts'
import { showError, showNotice } from '../../base/store/rpc-client-and-notices.ts'
import { patternVariantName } from '../../base/store/variant-files.ts'
import { getVariantLabel } from '../../base/store/variant-label.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { controlLiveRun, goLive, liveStore } from '../../workspace/live/live-store.ts'
import { describeToggle } from './LivePicture.tsx'
import { findExchangeToWatch, formatPythonSubscriber } from './python-subscriber.ts'

function switchToPattern(): void {
  showVariant(patternVariantName)
  goLive()
}

/** Lists the steps of the walk-through as commands, and the addresses of the run. */
export function ConnectPane({ access, shell }: { access: LiveAccess; shell: Shell }) {
  const { addresses, steps, system } = access
  const { http, postgres, redis, amqp, kafka, page } = addresses
  const isOtherVariant = useRun(({ spec }) => spec?.variant !== patternVariantName)
  const exchange = useRun(({ indexes }) => findExchangeToWatch(indexes.bindings))
  // A lab declares its dead-letter queue first, but that queue normally stays empty.
  const queue = system.queues.find((name) => !name.endsWith('.dead')) ?? system.queues[0]
  return (
    <div className="live-connect scroll">
      {isOtherVariant && steps.some(({ text }) => text) && (
        <p role="note">
          {t('live.otherVariant', { variant: getVariantLabel(patternVariantName) })}{' '}
          <button type="button" className="send-link" onClick={switchToPattern}>
            {t('live.useVariant')}
          </button>
        </p>
      )}
      {page && (
        <a href={page} target="_blank" rel="noreferrer">
          {t('live.storefront')}
        </a>
      )}
      {steps.map((step, index) => (
        <Step key={index} {...{ step, access, shell }} number={index + 1} />
      ))}
      {page && <p className="dim">{t('live.login', { url: new URL('/login.json', page).href })}</p>}
      {listGrpcCommands(access).map((command) => (
        <Command key={command} title={t('live.grpc')} command={command} />
      ))}
      {queue !== undefined && (
        <>
          <Command title={t('live.consumer')} command={amqp} />
          <details>
            <summary>{t('live.python')}</summary>
            <Command
              title={t('live.pythonFile')}
              command={
                exchange
                  ? formatPythonSubscriber(amqp, exchange)
                  : formatPythonConsumer(amqp, queue)
              }
              text={
                exchange ? t('live.pythonCopies', { exchange }) : t('live.pythonAbout', { queue })
              }
            />
          </details>
        </>
      )}
      <details>
        <summary>{t('live.addresses')}</summary>
        <p className="dim">{t('live.unsupported')}</p>
        {[http, postgres, redis, { broker: amqp, kafka }]
          .flatMap((urls) => Object.entries(urls))
          .map(([name, url]) => (
            <Command key={url} title={name} command={url} />
          ))}
      </details>
    </div>
  )
}

function Step({
  step,
  number,
  access,
  shell,
}: {
  step: LiveStep
  number: number
  access: LiveAccess
  shell: Shell
}) {
  const { title, text, input, crash, restart = '' } = step
  const target = crash ?? restart
  const perform = (): void =>
    controlLiveRun(
      input ? { kind: 'send', atMs: 0, ...input } : { kind: crash ? 'crash' : 'restart', target },
    )
  return (
    <Command
      title={`${number}. ${title}`}
      text={text}
      command={input ? formatShellCommand(input, access.addresses, shell) : null}
    >
      <button type="button" className="send-link" onClick={perform}>
        {input ? t('live.sendHere') : describeToggle(target, crash !== undefined)}
      </button>
    </Command>
  )
}

/** The password is masked, because a teacher may project this window. A copy contains it. */
function Command(props: {
  title: string
  text?: string | undefined
  command: string | null
  children?: ReactNode
}) {
  const { title, text, command, children } = props
  const password = liveStore.get().access?.password ?? ''
  const mask = '••••••'
  const copy = (): void =>
    void navigator.clipboard.writeText(command!).then(() => showNotice(t('live.copied')), showError)
  return (
    <div className="live-command">
      <div className="send-row">
        <b className="grow">{title}</b>
        {children}
        {command && (
          <button
            type="button"
            className="send-link"
            aria-label={t('live.copyOf', { title })}
            onClick={copy}
          >
            {t('live.copy')}
          </button>
        )}
      </div>
      {command && (
        <pre
          onCopy={(event) => {
            event.preventDefault()
            event.clipboardData.setData(
              'text/plain',
              String(getSelection()).replaceAll(mask, password),
            )
          }}
        >
          {command.replaceAll(password, mask)}
        </pre>
      )}
      {text && (
        <p className="dim">
          <CodeText text={text} />
        </p>
      )}
    </div>
  )
}
