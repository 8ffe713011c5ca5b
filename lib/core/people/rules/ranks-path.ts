/** The page on which ranks are entered, below the event. */
export const RANKS_PATH = "people/ranks"
