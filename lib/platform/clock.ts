/** Smaller differences are those of measuring (milliseconds). */
const SAME = 2000

// Pages and routes each load this module when they are first asked for, but have one global object.
const shared = globalThis as typeof globalThis & { huiwuClockAhead?: number; huiwuClockShift?: number }
shared.huiwuClockShift ??= Date.parse(process.env.HUIWU_CLOCK ?? "") - Date.now() || 0

/** How far the clock is ahead of the machine's, in milliseconds. */
export const clockAhead = (): number => (shared.huiwuClockAhead ?? 0) + (shared.huiwuClockShift ?? 0)

/**
 * The only clock. Rules do not read it; they receive `now`. HUIWU_CLOCK (an ISO instant) starts the clock at another
 * moment, for tests and rehearsals; it runs on normally from there.
 */
export const clock = { now: (): Date => new Date(Date.now() + clockAhead()) }

/**
 * Sets this process to the time of the database (milliseconds since 1970). Several servers share that one: what one of them
 * has locked until a moment, another one must not think over.
 */
export function followClock(databaseTime: number): void {
  const ahead = databaseTime - Date.now()
  shared.huiwuClockAhead = Math.abs(ahead) < SAME ? 0 : ahead
}

/** Gives a process beside the web server the web server's `clockAhead`. */
export function shareClock(ahead: number): void {
  shared.huiwuClockShift = ahead
}
