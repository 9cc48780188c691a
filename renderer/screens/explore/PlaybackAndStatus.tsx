import { RunStatusRow } from '../../panes/instruments/checks/RunStatusRow.tsx'
import { PlaybackControls } from '../../panes/instruments/timeline/PlaybackControls.tsx'

/** The playback controls beside the result of the run, or below it in a narrow pane. */
export function PlaybackAndStatus() {
  return (
    <div className="playback-and-status">
      <PlaybackControls showsProblem={false} />
      <RunStatusRow />
    </div>
  )
}
