/** The ids of the lists from which the form of a decision proposes. */
export const CHOICE_LISTS = { people: "minutes-people", units: "minutes-units" } as const

/** They stand on the page once, for all its decisions. */
export const ChoiceLists = (names: Readonly<Record<keyof typeof CHOICE_LISTS, readonly string[]>>) =>
  (["people", "units"] as const).map((list) => (
    <datalist key={list} id={CHOICE_LISTS[list]}>
      {names[list].map((name) => (
        <option key={name} value={name} />
      ))}
    </datalist>
  ))
