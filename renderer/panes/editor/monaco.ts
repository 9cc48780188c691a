/** Configures the bundled Monaco editor: its workers, languages, and theme. */
import * as monaco from 'monaco-editor/editor'
import EditorWorker from 'monaco-editor/editor/editor.worker?worker'
import 'monaco-editor/features/register.all'
import 'monaco-editor/languages/definitions/markdown/register'
import 'monaco-editor/languages/definitions/protobuf/register'
import 'monaco-editor/languages/definitions/typescript/register'
import { type EditorAction, registerEditorActions } from '../../base/commands/editor-actions.ts'
import {
  isDarkTheme,
  onColorSchemeChange,
  resolveColorTokenHex,
} from '../../base/theme/color-scheme.ts'
import { configureTypeScript } from './typescript/configure.ts'
import TypeScriptWorker from './typescript/typescript.worker.ts?worker'
import { typeWorkerNeeded, watchTypeWorkerDemand } from './typescript/worker-demand.ts'

// Without this, Monaco would create its worker from a blob: URL, which the content security policy
// blocks.
self.MonacoEnvironment = {
  getWorker: (_, label) =>
    label === 'typescript'
      ? typeWorkerNeeded.then(() => new TypeScriptWorker())
      : new EditorWorker(),
}

watchTypeWorkerDemand()
configureTypeScript()

const actionIds: Readonly<Record<EditorAction, string>> = {
  undo: 'undo',
  redo: 'redo',
  'select-all': 'editor.action.selectAll',
  find: 'actions.find',
}
registerEditorActions((action) => {
  const { activeElement } = document
  const editor = monaco.editor.getEditors().find((it) => it.getDomNode()?.contains(activeElement))
  // The fields of the editor's find widget are ordinary text fields.
  if (!editor || (action !== 'find' && activeElement?.closest('.find-widget'))) return false
  editor.focus()
  editor.trigger('menu', actionIds[action], null)
  return true
})

const tokens: readonly [scope: string, token: string][] = [
  ['', 'ink'],
  ['identifier', 'ink'],
  ['delimiter', 'ink2'],
  ['keyword', 'code-keyword'],
  ['string', 'code-string'],
  // Monaco considers the dollar sign of `$1` in a template string invalid.
  ['invalid', 'code-string'],
  ['number', 'code-number'],
  ['regexp', 'code-number'],
  ['comment', 'code-comment'],
  ['type', 'code-type'],
  // Monaco's own themes have colors for these, which would take precedence.
  ['string.sql', 'code-string'],
  ['operator.sql', 'ink2'],
  ['predefined.sql', 'code-keyword'],
]
const colors: readonly [part: string, token: string][] = [
  ['editor.background', 'paper'],
  ['editor.foreground', 'ink'],
  ['editorGutter.background', 'paper'],
  ['editorLineNumber.foreground', 'ink3'],
  ['editorLineNumber.dimmedForeground', 'ink3'],
  ['editorLineNumber.activeForeground', 'ink'],
  ['editor.selectionBackground', 'select'],
  ['editor.inactiveSelectionBackground', 'hover'],
  ['editorCursor.foreground', 'accent'],
  ['editorBracketMatch.border', 'line2'],
  ['editorError.foreground', 'fail'],
  ['editorWarning.foreground', 'line2'],
  ['focusBorder', 'accent'],
  ['editorWidget.background', 'paper'],
  ['editorWidget.foreground', 'ink'],
  ['editorWidget.border', 'line2'],
  ['editorSuggestWidget.selectedBackground', 'select'],
  ['editorSuggestWidget.selectedForeground', 'ink'],
  ['editorSuggestWidget.highlightForeground', 'accent'],
  ['editorSuggestWidget.focusHighlightForeground', 'accent'],
  ['list.hoverBackground', 'hover'],
  ['input.background', 'paper'],
  ['input.border', 'line2'],
  ['menu.background', 'paper'],
  ['menu.foreground', 'ink'],
  ['menu.border', 'line'],
  ['menu.separatorBackground', 'line'],
  ['menu.selectionBackground', 'select'],
  ['menu.selectionForeground', 'ink'],
  ['diffEditor.border', 'line'],
  // The editor option alone does not disable bracket colors, so the theme overrides them.
  ...[1, 2, 3, 4, 5, 6].map((level): [string, string] => [
    `editorBracketHighlight.foreground${level}`,
    'ink2',
  ]),
]
const transparent = '#00000000'

function defineTheme(): void {
  const dark = isDarkTheme()
  monaco.editor.defineTheme('orrery', {
    base: dark ? 'vs-dark' : 'vs',
    inherit: true,
    rules: tokens.map(([token, name]) => ({
      token,
      foreground: resolveColorTokenHex(name).slice(1),
    })),
    colors: {
      ...Object.fromEntries(colors.map(([part, name]) => [part, resolveColorTokenHex(name)])),
      'editor.lineHighlightBackground': transparent,
      'editor.lineHighlightBorder': transparent,
      'editorBracketMatch.background': transparent,
      'editorOverviewRuler.border': transparent,
      'scrollbar.shadow': transparent,
      'diffEditor.insertedTextBackground': transparent,
      'diffEditor.insertedLineBackground': `${resolveColorTokenHex('s7')}0c`,
      'diffEditor.removedTextBackground': transparent,
      'diffEditor.removedLineBackground': `${resolveColorTokenHex('s2')}0c`,
    },
  })
  monaco.editor.setTheme('orrery')
}
defineTheme()
onColorSchemeChange(defineTheme)
// Monaco measures characters once and wraps lines accordingly, but the font may load later.
for (const face of document.fonts) {
  if (face.family.includes('Mono')) face.load().then(monaco.editor.remeasureFonts, () => {})
}

/** The options that all editors share. */
export const editorOptions: monaco.editor.IStandaloneEditorConstructionOptions = {
  theme: 'orrery',
  automaticLayout: true,
  // Monaco's high-contrast theme would put a dark editor in a light window.
  autoDetectHighContrast: false,
  fontFamily: "'JetBrains Mono'",
  fontSize: 13,
  lineHeight: 20,
  fontLigatures: false,
  // Lab code is 100 columns wide and must not be clipped in a narrower pane.
  wordWrap: 'on',
  wrappingIndent: 'indent',
  // A recorded value has no ordinary spaces, so it moves to the next row as a whole.
  wordWrapBreakAfterCharacters: ' \t',
  wordWrapBreakBeforeCharacters: '',
  minimap: { enabled: false },
  // The addresses in a lab's code exist only in the simulation.
  links: false,
  folding: false,
  // Monaco throws while rendering if the file changes while it reserves space for the search box.
  find: { addExtraSpaceOnTop: false },
  glyphMargin: true,
  lineNumbersMinChars: 3,
  lineDecorationsWidth: 14,
  scrollBeyondLastLine: false,
  padding: { top: 10, bottom: 10 },
  overviewRulerLanes: 0,
  renderLineHighlight: 'none',
  scrollbar: {
    verticalScrollbarSize: 10,
    horizontalScrollbarSize: 10,
    useShadows: false,
    // Otherwise, text that grows wider scrolls during rendering while its line numbers do not.
    ignoreHorizontalScrollbarInContentHeight: true,
  },
  stickyScroll: { enabled: false },
  // A guide would cross the wrapped part of a line and its values.
  guides: { indentation: false },
  bracketPairColorization: { enabled: false },
  occurrencesHighlight: 'off',
  tabSize: 2,
  // Otherwise, typing a string over a selection leaves an extra quotation mark behind it.
  autoSurround: 'never',
  fixedOverflowWidgets: true,
}

export { monaco }
