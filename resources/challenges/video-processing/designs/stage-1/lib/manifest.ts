/** The tokens of one chunk. Only the first has a thumbnail. */
export interface Output {
  thumbnail: string | null
  subtitles: string
  renditions: Record<string, string>
}

export const resolutions = ['360p', '720p', '1080p']

/** `outputs` must be in playback order. */
export function buildManifest(outputs: Output[]) {
  const listTokens = (resolution: string) => outputs.map(({ renditions }) => renditions[resolution])
  return {
    thumbnail: outputs[0]!.thumbnail,
    subtitles: outputs.map(({ subtitles }) => subtitles),
    renditions: Object.fromEntries(resolutions.map((name) => [name, listTokens(name)])),
  }
}
