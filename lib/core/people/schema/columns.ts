/** A column that another module adds to the table of people. */
export type AddedColumn = {
  readonly id: string
  readonly label: string
  /** How its cells are edited: one of `options`, several of them, or typed. Without it they are only shown. */
  readonly editor?: "one" | "several" | "text"
  /** `hint`: such as the places that are left. */
  readonly options?: readonly { readonly value: string; readonly label: string; readonly hint?: string }[]
  /** Says what to type. */
  readonly hint?: string
  /** It is shown unless the user hides it. */
  readonly isInUse: boolean
}

/** `text` is what is shown, searched, sorted and exported. `note` stands beside it. */
export type AddedCell = {
  readonly values: readonly string[]
  /** The filters of its column that find the row, if those are not its `values`. */
  readonly filters?: readonly string[]
  readonly text: string
  readonly tone?: "pine" | "seal" | "amber" | "neutral"
  readonly note?: string
}
