/** Card colours for tracks: a pale fill on which ink stays readable, and a dark edge. They repeat after the last. */
const COLOURS = [
  { fill: "#E6EEF5", edge: "#2B5B84" },
  { fill: "#E6F0EA", edge: "#2F6B4F" },
  { fill: "#F8EFDD", edge: "#9A6400" },
  { fill: "#EFE8F4", edge: "#6A4A86" },
  { fill: "#E2F1F1", edge: "#1F6B6B" },
  { fill: "#F6E8EE", edge: "#8A3A5E" },
  { fill: "#EEF1DE", edge: "#5B6A1E" },
  { fill: "#F5EAE1", edge: "#85502A" },
] as const

export type TrackColour = { readonly fill: string; readonly edge: string }

/** The colour of sessions without a track. */
export const NO_TRACK: TrackColour = { fill: "#F4F1EA", edge: "#8C867A" }

/** The tracks of a programme with their colours, in the order in which its sessions first use them. */
export function trackColours(sessions: readonly { readonly track?: string | undefined }[]): Map<string, TrackColour> {
  const tracks = new Set(sessions.map(({ track = "" }) => track).filter((track) => track !== ""))
  return new Map([...tracks].map((track, at) => [track, COLOURS[at % COLOURS.length] ?? NO_TRACK]))
}
