/** The maximum number of seats of a hall, including its stage. */
export const MAX_SEATS = 20_000
/** The maximum number of seats in a row. */
export const MAX_ROW = 400
