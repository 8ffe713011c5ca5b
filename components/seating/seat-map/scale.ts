/** Drawing units per seat unit. Seats are slightly wider than deep, so that three characters fit. */
export const UNIT_X = 30
export const UNIT_Y = 26
export const SEAT_WIDTH = 27.5
export const SEAT_HEIGHT = 22
/** The font size at which three Chinese characters fit into a seat. */
export const SEAT_FONT = 8.8

/** Numbers of empty seats are short and can be larger. */
export const NUMBER_FONT = 10.5

export const px = (x: number): number => Math.round(x * UNIT_X * 10) / 10
export const py = (y: number): number => Math.round(y * UNIT_Y * 10) / 10
export const UNITS = { x: UNIT_X, y: UNIT_Y }
