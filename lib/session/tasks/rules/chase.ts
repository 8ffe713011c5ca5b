/** Something to tell about a piece of work. Its `mark` is kept with the work, so that nothing is said twice. */
export type Reminder<Why extends string> = { readonly to: string; readonly why: Why; readonly mark: string }

/** The marks of earlier reminders, with their times in milliseconds. */
export type ToldAt = Readonly<Record<string, number>>

/** Milliseconds after the owner was reminded until their superior is told. */
const ESCALATE = 2 * 3_600_000

/** `remindedAt`: in milliseconds; NaN if the owner has not been reminded. */
export const isTimeToEscalate = (remindedAt: number, now: Date): boolean => now.getTime() - remindedAt >= ESCALATE

type Chase<Why extends string> = {
  /** What only the owner hears, such as that the deadline is near. */
  readonly notes: readonly Reminder<Why>[]
  /** What the owner has failed to do. */
  readonly lapses: readonly Reminder<Why>[]
  readonly superior: string | null
}

/** The same lapse as the owner's superior hears it. */
const escalated = <Why extends string>({ why, mark }: Reminder<Why>, superior: string): Reminder<Why> => ({
  to: superior,
  why,
  mark: `${mark} ${superior}`,
})

/** The reminders that have not been sent yet. The owner always hears of a lapse before their superior does. */
export function chase<Why extends string>(
  { notes, lapses, superior }: Chase<Why>,
  toldAt: ToldAt,
  now: Date,
): Reminder<Why>[] {
  const upwards = lapses.flatMap(({ to, why, mark }) =>
    superior && superior !== to && isTimeToEscalate(toldAt[mark] ?? Number.NaN, now)
      ? escalated({ to, why, mark }, superior)
      : [],
  )
  return [...notes, ...lapses, ...upwards].filter(({ mark }) => toldAt[mark] === undefined)
}
