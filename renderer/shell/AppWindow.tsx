import { useEffect, useState } from 'react'
import { CodeBackupsDialog } from '../backups/CodeBackupsDialog.tsx'
import { LabSwitcherDialog } from '../catalogue/LabSwitcherDialog.tsx'
import { KeyboardShortcutsDialog } from '../commands/KeyboardShortcutsDialog.tsx'
import { ConsentBar } from '../consent/ConsentBar.tsx'
import { ErrorBoundary } from '../controls/ErrorBoundary.tsx'
import { createLazyComponent } from '../controls/lazy-component.tsx'
import { TooltipProvider } from '../controls/Tooltip.tsx'
import { useStore } from '../create-store.ts'
import { CustomizeLabButton, NewLabButton } from '../custom-labs/CustomLabButtons.tsx'
import { CustomLabDialog } from '../custom-labs/CustomLabDialog.tsx'
import { useCustomLabCommands } from '../custom-labs/custom-lab-commands.ts'
import { useDesktopCommands } from '../desktop/desktop-commands.ts'
import { NewFileDialog } from '../editor/NewFileDialog.tsx'
import { AnswerBar } from '../exercise/AnswerBar.tsx'
import { FindBar } from '../find/FindBar.tsx'
import { StartPage } from '../home/StartPage.tsx'
import { t } from '../i18n/translate.ts'
import { SimulationModelDialog } from '../note/SimulationModelDialog.tsx'
import { SavedReplaysDialog } from '../replay/SavedReplays.tsx'
import { ArchivedRevisionBar } from '../revisions/ArchivedRevisionBar.tsx'
import { labStore } from '../store/lab.ts'
import { windowViewStore } from '../store/window-view.ts'
import { NewFlashcardDialog } from '../study/NewFlashcardDialog.tsx'
import { SweepDialog } from '../sweep/SweepDialog.tsx'
import { AboutAndDataDialogs } from './About.tsx'
import { computeWindowLayout } from './choose-window-layout.ts'
import { useCodeLayoutCommands } from './code-layout-commands.ts'
import { useGlobalCommands } from './global-commands.ts'
import { LabLayout } from './LabLayouts.tsx'
import { useLayoutCommands } from './layout-commands.ts'
import { NoticeStack } from './NoticeStack.tsx'
import { TopBar } from './TopBar.tsx'
import './app.css'

const Palette = createLazyComponent(
  async () => (await import('../palette/CommandPalette.tsx')).CommandPalette,
)

const topPx = 40

/** The root component. */
export function AppWindow() {
  const { width, height } = useWindowSize()
  const layout = computeWindowLayout(width, height)
  useGlobalCommands(layout)
  useCustomLabCommands()
  useLayoutCommands()
  useCodeLayoutCommands()
  useDesktopCommands()
  const isHome = useStore(labStore, ({ id }) => id === null)
  return (
    <TooltipProvider>
      <div className="app">
        <TopBar />
        <ArchivedRevisionBar />
        <ConsentBar />
        <AnswerBar />
        <main className="app-body">
          {isHome ? (
            <ErrorBoundary name={t('app.homePageName')}>
              <StartPage />
            </ErrorBoundary>
          ) : (
            <LabLayout layout={layout} heightPx={height - topPx} />
          )}
        </main>
      </div>
      <FindBar />
      <NoticeStack />
      <Dialogs />
    </TooltipProvider>
  )
}

function useWindowSize(): { width: number; height: number } {
  const [size, setSize] = useState({ width: innerWidth, height: innerHeight })
  useEffect(() => {
    const measure = () => setSize({ width: innerWidth, height: innerHeight })
    window.addEventListener('resize', measure)
    return () => window.removeEventListener('resize', measure)
  }, [])
  return size
}

function Dialogs() {
  const dialog = useStore(windowViewStore, (state) => state.dialog)
  const close = () => windowViewStore.set({ dialog: null })
  return (
    <>
      <Palette open={dialog === 'palette'} onClose={close} />
      <LabSwitcherDialog
        open={dialog === 'labs'}
        onClose={close}
        actions={
          <>
            <NewLabButton />
            <CustomizeLabButton />
          </>
        }
      />
      <KeyboardShortcutsDialog open={dialog === 'keys'} onClose={close} />
      <AboutAndDataDialogs open={dialog === 'about'} onClose={close} />
      <SavedReplaysDialog open={dialog === 'kept-replays'} onClose={close} />
      <SimulationModelDialog open={dialog === 'simulation-page'} onClose={close} />
      <SweepDialog open={dialog === 'search'} onClose={close} />
      <NewFlashcardDialog open={dialog === 'new-card'} onClose={close} />
      <NewFileDialog open={dialog === 'new-file'} onClose={close} />
      <CodeBackupsDialog open={dialog === 'code-backups'} onClose={close} />
      <CustomLabDialog open={dialog === 'own-lab'} onClose={close} />
    </>
  )
}
