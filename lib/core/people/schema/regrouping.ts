/** A place on the list goes from one delegation or work group to another. Null: none. */
export type Regrouping = { readonly id: string; readonly from: string | null; readonly to: string | null }
