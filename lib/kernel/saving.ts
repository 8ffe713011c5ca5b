/** Why nothing, or perhaps nothing, was saved, though the input was right. */
export type NotSaved =
  | { readonly code: "changed_meanwhile" }
  | { readonly code: "not_agreed" }
  | { readonly code: "database_away" }
  | { readonly code: "database_busy" }
  | { readonly code: "disk_full" }
  | { readonly code: "perhaps_saved" }
