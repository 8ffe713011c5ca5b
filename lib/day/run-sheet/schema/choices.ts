export const SCRIPT_TEMPLATES = [
  "preparatory",
  "opening",
  "plenary",
  "election",
  "closing",
  "presidium",
  "committee",
  "award",
  "plain",
] as const
export type ScriptTemplate = (typeof SCRIPT_TEMPLATES)[number]

/** A field in a title or a script: rules/fields.ts. */
export const SCRIPT_FIELD = /[{｛]([^{}｛｝]{1,40})[}｝]/g

/** 手中材料, 话筒, 音乐, 屏幕, 灯光. */
export const STAGE_NOTES = ["hand", "mic", "music", "slide", "lights"] as const

export const CREW_POSTS = ["caller", "sound", "recorder", "lights", "stage", "floor", "medic"] as const
/** Without these a plenary does not begin, and each needs a backup. */
export const KEY_POSTS: readonly string[] = CREW_POSTS.slice(0, 3)

/** `adjust` gives a step other minutes, 0 to leave it out. `reset` ends a rehearsal. `told` tells others of the delay. */
export const PRESS_KINDS = ["next", "back", "pause", "resume", "adjust", "reset", "told"] as const

export const RUN_PAPERS = ["script", "sheet", "awards"] as const
export type RunPaper = (typeof RUN_PAPERS)[number]

/** Milliseconds between an answer and the next question of a phone, and the most presses that it sends at once. */
export const LIVE_PAUSE = 500
export const MOST_PRESSES = 100
