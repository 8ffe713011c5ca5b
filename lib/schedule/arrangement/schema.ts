/**
 * Automatic arrangement (自动安排): assigns rooms and time grains to meetings. All indexes start at 0. Scores are
 * compared in the order hard, medium, soft; 0 is best, worse is negative.
 */
export type Score = readonly [hard: number, medium: number, soft: number]

/** The time unit on which meetings begin and end. Grains are numbered consecutively over all days. */
export type Grain = { day: number; startMinute: number }

type ArrangeRoom = { id: string; name: string; capacity: number }

/** `required` and `preferred`: indexes of people, without duplicates. */
export type ArrangeMeeting = {
  id: string
  durationInGrains: number
  required: readonly number[]
  preferred: readonly number[]
}

/** The public model, read by `huiwu arrange`. */
export type Problem = {
  grainMinutes: number
  days: number
  grains: readonly Grain[]
  rooms: readonly ArrangeRoom[]
  people: number
  meetings: readonly ArrangeMeeting[]
  /** Additional rules; undefined = the last two soft rules of the public model. */
  real?: RealRules
}

/** The additional data of real plans. Lists are parallel to `meetings` unless stated otherwise. */
export type RealRules = {
  /** Possible rooms, considering capacity by layout, equipment, opening hours and other holds. */
  allowedRooms: readonly (readonly number[])[]
  /**
   * The starts at which room r is free for the whole meeting with set-up and clear-away:
   * `allowedStarts[meeting][room]`, sorted.
   */
  allowedStarts: readonly (readonly (readonly number[])[])[]
  /** Room and time cannot change. */
  pinned: readonly boolean[]
  /** The current place; null = none. `weight`: the cost of moving it. */
  now: readonly ({ start: number; room: number; weight: number } | null)[]
  /** `after` starts at least `gapGrains` grains after the end of `before`, and at least `gapDays` days later. */
  order: readonly { before: number; after: number; gapGrains: number; gapDays: number }[]
  /** Pairs that may share people or a room because one is inside the other. */
  related: readonly (readonly [number, number])[]
  /** Pairs that share the audience of an open session. It counts as one required person. */
  rivals?: readonly (readonly [number, number])[]
  /** Travel time from room r to room s in grains: `travel[r][s]`. */
  travel: readonly (readonly number[])[]
  /** Set-up and clear-away of a room in grains. */
  roomGap: readonly { before: number; after: number }[]
  /**
   * The delegation (or other group) of a meeting; −1 = none. Meetings of one group prefer the same room. Meetings of
   * different groups are expected to be parallel, so back-to-back and parallel meetings cost nothing between them.
   */
  group: readonly number[]
  /** When people are busy elsewhere: person → [from, to) in grains. */
  busy: readonly { person: number; from: number; to: number }[]
  /** The wanted break between two meetings of a person, in grains. */
  breakGrains: number
  weights: RealWeights
}

/** Soft weights of real plans. */
export type RealWeights = {
  travel: number
  roomStability: number
  breaks: number
  disturbance: number
  early: number
  fit: number
  /**
   * For a back-to-back pair, and for each grain of two parallel meetings. Undefined = 100 and 10, as in the public
   * model.
   */
  backToBack?: number
  sideBySide?: number
}

export type Assignment = { start: number; room: number }

/** The result of a search. `assignments` is parallel to problem.meetings. */
export type Arranged = { score: Score; assignments: readonly Assignment[] }

/** The smallest set found that cannot be placed together, and why. `proven`: by counting, not just by search. */
export type ArrangeConflict = {
  meetings: readonly number[]
  reason: "no_room" | "no_time" | "too_long_for_person" | "too_many_for_rooms" | "order" | "unknown"
  proven: boolean
}
