/** The entry point of the editor's TypeScript worker. */
import { libraryTypeLoaders } from 'virtual:library-types'
import { initialize } from 'monaco-editor/internal/common/initialize'
import { LabLanguageService } from './language-service.ts'

// Monaco sends one message to start the worker and then a second message with the settings.
self.onmessage = () => {
  initialize((context, settings) => new LabLanguageService(context, settings, libraryTypeLoaders))
}
