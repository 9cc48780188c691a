import type { ReactNode } from 'react'

/**
 * The placeholder for an empty pane. It should explain what will appear there and how to get it.
 */
export function EmptyState({ children }: { children: ReactNode }) {
  return <div className="empty">{children}</div>
}
