/** A round of an election in the words of a host script. Figures that are not known yet are blanks. */
export type SpokenRound = {
  readonly id: string
  readonly meetingId: string
  /** The round before it that was not annulled. */
  readonly followsId: string | null
  /** The name of the election in its first round, and the title of this round. */
  readonly name: string
  readonly title: string
  /** The title as it is read out, and what sets the round off from the one before. */
  readonly spokenTitle: string
  readonly heading: string
  /** What is said of the annulled rounds just before it. */
  readonly annulled: readonly string[]
  /** More ballots came back than were issued. */
  readonly isVoid: boolean
  readonly posts: readonly string[]
  readonly isPreliminary: boolean
  readonly isDraft: boolean
  /** Its result is confirmed and calls for no further round. */
  readonly isFinal: boolean
  readonly tellers: readonly string[]
  readonly chiefTellers: readonly string[]
  readonly counters: readonly string[]
  /** The colour of the ballot, with its posts and, once they are approved, its candidates. */
  readonly ballot: readonly string[]
  readonly marking: readonly string[]
  readonly heads: string
  readonly issued: string
  readonly returned: string
  /** Empty until the result is confirmed. */
  readonly result: readonly string[]
  /** Those it elected who take the oath, in the order of the ballot's posts. */
  readonly sworn: readonly string[]
}

/** The rounds of all meetings of an event, oldest first, and the votes of one meeting. */
export type SpokenVoting = {
  readonly rounds: readonly SpokenRound[]
  readonly votes: readonly { readonly title: string; readonly result: string }[]
}
