const FEWEST_BLANK_LINES = 10

/** How many blank lines follow the `named` people of a session that is open to all, on a list that should have `lines`. */
export const countBlankLines = (named: number, lines: number): number => Math.max(FEWEST_BLANK_LINES, lines - named)
