/**
 * The parts of "7 排 5 座". `section` is "" in the first section, and the stage's name (主席台) on the stage. `at` is
 * "table" when `row` is a round table ("3 桌 5 座"). `seatName` leaves it out for a seat in a row.
 */
export type SeatName = { section: string; row: string; label: string; at?: "row" | "table" }
