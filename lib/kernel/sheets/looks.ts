/** Rows and columns count from 0. */
type Place = { row: number; column: number }

/** What a reader sees of a sheet beside the values of its cells. */
export type Looks = {
  hiddenRows?: readonly number[]
  struck?: readonly Place[]
  /** The cells that are seen otherwise than they are stored: through their format, or without what is crossed out in them. */
  displayed?: readonly (Place & { text: string })[]
  hasComments?: boolean
}
