/** The device's wall clock, and a clock that nobody can set but that stands still while the device sleeps. Milliseconds. */
export type ClockReading = { readonly wall: number; readonly steady: number }
/** What the server's clock showed at such a reading. */
export type ClockAnchor = ClockReading & { readonly server: number }

/** The server's time at a later reading. It always advances, also when the wall clock was set back. */
export function advanceClock(anchor: ClockAnchor, reading: ClockReading): ClockAnchor {
  const passed = Math.max(1, reading.wall - anchor.wall, reading.steady - anchor.steady)
  return { ...reading, server: Math.round(anchor.server + passed) }
}

/**
 * When an entry happened. A device cannot tell a clock that was set forward from sleep, so an entry from the future is moved
 * back by what the device was ahead when it sent it.
 */
export const correctedTime = (at: number, sentAt: number, now: number): number =>
  at <= now ? at : Math.max(0, Math.min(now, at - (sentAt - now)))
