import { Component, type ReactNode } from 'react'
import { t } from '../i18n/translate.ts'
import { connectionStore } from '../store/connection.ts'
import { Button } from './Button.tsx'
import { EmptyState } from './EmptyState.tsx'

interface Props {
  name: string
  /** The error is cleared when this value changes. */
  resetKey?: unknown
  children: ReactNode
}

/** Confines a rendering error to one pane and offers a retry button. */
export class ErrorBoundary extends Component<Props, { error: Error | null }> {
  override state: { error: Error | null } = { error: null }

  static getDerivedStateFromError(error: unknown): { error: Error } {
    return { error: error instanceof Error ? error : new Error(String(error)) }
  }

  override componentDidUpdate(previous: Props, { error }: { error: Error | null }): void {
    if (error && previous.resetKey !== this.props.resetKey) this.setState({ error: null })
  }

  override render(): ReactNode {
    const { error } = this.state
    if (!error) return this.props.children
    return (
      <EmptyState>
        {/* The code of a pane is loaded on demand, which needs the connection. */}
        {connectionStore.get().lost ? (
          <p>{t('transport.notResponding')}</p>
        ) : (
          <>
            <p>{t('controls.internalError', { name: this.props.name })}</p>
            <p>
              <code>{error.message}</code>
            </p>
          </>
        )}
        <p>
          <Button onClick={() => this.setState({ error: null })}>{t('controls.tryAgain')}</Button>
        </p>
      </EmptyState>
    )
  }
}
