/**
 * The only clock. Rules do not read it; they receive `now`. HUIWU_CLOCK (an ISO instant) starts the clock at another
 * moment, for tests and rehearsals; it runs on normally from there.
 */
const wanted = process.env.HUIWU_CLOCK ? Date.parse(process.env.HUIWU_CLOCK) : Number.NaN
/** Counted from the start of the process, because pages and routes each load this module when they are first asked for. */
const shift = Number.isNaN(wanted) ? 0 : wanted - Math.floor(performance.timeOrigin)

/** Smaller differences are those of measuring (milliseconds). */
const SAME = 2000
/** Of this process, also when this module is loaded twice. */
const shared = globalThis as typeof globalThis & { huiwuClockAhead?: number }

export const clock = { now: (): Date => new Date(Date.now() + (shared.huiwuClockAhead ?? 0) + shift) }

/**
 * Sets this process to the time of the database (milliseconds since 1970). Several servers share that one: what one of them
 * has locked until a moment, another one must not think over.
 */
export function followClock(databaseTime: number): void {
  const ahead = databaseTime - Date.now()
  shared.huiwuClockAhead = Math.abs(ahead) < SAME ? 0 : ahead
}
