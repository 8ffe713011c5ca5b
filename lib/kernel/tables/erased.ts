/** Who is erased from a stored value. */
export type Erased = {
  /** Ids of the participations and of the person. */
  readonly ids: ReadonlySet<string>
  readonly name: string
  /** What stands in the place of the name. */
  readonly pseudonym: string
  /** Somebody else has the same name: then the name alone says nothing about whom a text means. */
  readonly shared: boolean
  /** Names of others that contain this one. They stay. */
  readonly longerNames: readonly string[]
  /** Present and former ones, without those that somebody else has too, like the number of an office. */
  readonly phones: readonly string[]
  readonly emails: readonly string[]
  readonly homes: readonly string[]
  /** As the list of a letter prints them. */
  readonly unitAndPost: string
}
