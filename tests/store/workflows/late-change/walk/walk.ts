import { expect, vi } from "vitest"
import { undoChangeAction } from "@/app/(office)/events/[eventId]/change/actions"
import type { ChangeKind } from "@/lib/core/contracts/change-kinds"
import { clock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { pickerOf, randomOf } from "@/tests/support/random"
import { remindOfTasks } from "@/tests/support/reminders"
import {
  type Complaint,
  closedDiffers,
  differences,
  heldInVain,
  staleHolds,
  stalePages,
  touchedBetween,
  withoutSeatsAt,
  wronglyTold,
} from "./complaints"
import { SHOWS } from "./kinds"
import { leftBehind } from "./left-behind"
import { findingsOf, type Line, linesOfToday } from "./named"
import type { Office } from "./office"
import { inHistory, publishDraft, publishUrgent, type Undo, unseatAbsent } from "./publishing"
import { lastMessage, messagesAfter, type Reading, readOffice } from "./reading"
import type { Done, Step } from "./step"
import { press } from "./ways"

/** The complaints that stand: those that no finding of their event and no line on Today may excuse, or does. */
async function unexcused(office: Office, complaints: readonly Complaint[]): Promise<string[]> {
  const read = new Map<string | null, Line[]>()
  const linesOf = async (eventId: string | null): Promise<Line[]> => {
    if (!read.has(eventId)) read.set(eventId, await (eventId ? findingsOf(office, eventId) : linesOfToday(office)))
    return read.get(eventId)
  }
  const isNamed = async ({ codes, names, eventId }: Complaint["unless"]): Promise<boolean> => {
    for (const place of codes.length > 0 ? [eventId, null] : [])
      if (
        (await linesOf(place)).some(
          ({ code, text }) => codes.includes(code) && names.some((name) => text.includes(name)),
        )
      )
        return true
    return false
  }
  const standing = new Set<string>()
  for (const { text, unless } of complaints) if (!unless || !(await isNamed(unless))) standing.add(text)
  return [...standing]
}

/** `reseat` takes back what was done to the seats so that the step could be published. */
type Taken = Done & {
  readonly name: string
  readonly kind: ChangeKind
  readonly before: Reading
  readonly reseat: Undo
}

/** Takes steps and takes them back, and has the reader look after each. Its first complaint ends the walk with an error. */
export class Walk {
  private readonly standing: Taken[] = []
  private readonly random: (below: number) => number
  private count = 0
  private reading: Reading

  constructor(
    private readonly office: Office,
    private readonly start: Reading,
    seed: number,
  ) {
    this.random = randomOf(seed)
    this.reading = start
  }

  private async judge(complaints: readonly Complaint[]): Promise<void> {
    const standing = await unexcused(this.office, complaints)
    if (standing.length > 0) throw new Error(standing.join("\n"))
  }

  /** `act` returns the persons whom it names, or null where nobody can say whom it should tell. */
  private async watch(name: string, act: () => Promise<readonly string[] | null>): Promise<void> {
    const before = this.reading
    const known = await lastMessage()
    vi.mocked(clock.now).mockReturnValue(new Date(+clock.now() + 15_000))
    try {
      const about = await act()
      // This job tells the owners of tasks about new deadlines.
      await remindOfTasks(clock.now())
      const after = await readOffice()
      this.reading = after
      await this.judge([
        ...heldInVain(after),
        ...staleHolds(after, this.start),
        ...(await stalePages(after, touchedBetween(before, after).slice(0, 1))),
        ...(about ? await wronglyTold(before, after, await messagesAfter(known), about) : []),
        ...closedDiffers(after, this.start),
      ])
    } catch (cause) {
      throw new Error(`${name}: ${(cause as Error).message}`, { cause })
    }
  }

  async take({ kind, way, what, take }: Step): Promise<void> {
    const name = `${kind} by ${way} (${what})`
    const { office, reading: before } = this
    const known = await lastMessage()
    await this.watch(name, async () => {
      const done = await take({ ...office, reading: before, pick: pickerOf(this.random), number: 10 + this.count++ })
      // Only seats and roles may wait for the version.
      if (done.isAway) await this.judge(heldInVain(await readOffice()))

      const reseat = await inHistory(office, async () => {
        if (done.isAway) await unseatAbsent(office, { isUndoable: !done.undoSeatsAgain })
        await this.publish(done)
      })
      const arranged = done.isAway ? await db().lateChange.findMany({ where: { at: clock.now(), undoneAt: null } }) : []
      const undo = async (): Promise<void> => {
        await done.undo()
        // What the review has passed on comes back with the undo of its record.
        for (const { eventId, id: changeId } of arranged)
          await press(office.organiser, undoChangeAction, { eventId, changeId })
      }
      this.standing.push({ ...done, undo, name, kind, before, reseat })
      return done.about ?? []
    })
    expect(SHOWS[kind](before, this.reading), `${name} has happened`).toBe(true)
    await this.judge(leftBehind(before, this.reading, await messagesAfter(known))).catch((cause: Error) => {
      throw new Error(`${name}: ${cause.message}`, { cause })
    })
  }

  private publish({ inDraft }: Done): Promise<void> {
    return inDraft ? publishDraft(this.office) : publishUrgent(this.office)
  }

  private async undo({ isAway, undoSeatsAgain, undo, reseat }: Taken): Promise<void> {
    for (const part of isAway && !undoSeatsAgain ? [undo, reseat] : [reseat, undo]) await part()
  }

  /** A second correction of the small meeting moves as few people as it can, so it need not restore the seats. */
  private differencesFrom(earlier: Reading): string[] {
    const { smallId } = this.office
    return differences(withoutSeatsAt(smallId, earlier), withoutSeatsAt(smallId, this.reading))
  }

  /** Takes the last step back and publishes that. The office is then as it was before the step. */
  private async undoLast(): Promise<void> {
    const taken = this.standing.pop()
    const name = `undo of ${taken.name}`
    await this.watch(name, async () => {
      await this.undo(taken)
      await this.publish(taken)
      return taken.about ?? []
    })
    expect(this.differencesFrom(taken.before), name).toEqual([])
  }

  /** Takes the steps in the order of the seed, and some of them back at once. */
  async through(steps: readonly Step[]): Promise<void> {
    const shuffled = steps.map((step) => ({ step, place: this.random(1e6) })).sort((a, b) => a.place - b.place)
    for (const { step } of shuffled) {
      await this.take(step)
      if (this.random(5) === 0) await this.undoLast()
    }
  }

  /** Takes back all steps that stand, the last one first. `singly`: each undo is published and read, and not only the end. */
  async back({ singly }: { singly: boolean }): Promise<void> {
    while (singly && this.standing.length > 0) await this.undoLast()
    await this.watch("undo of all", async () => {
      for (const taken of this.standing.splice(0).reverse()) {
        await this.undo(taken).catch((cause: Error) => {
          throw new Error(`${taken.name}: ${cause.message}`, { cause })
        })
        // Cars follow a meeting only when its time is published, and earlier steps have left them at the earlier time. The same
        // holds for what follows a delegation.
        if (["moved", "lengthened", "regrouped"].includes(taken.kind)) await this.publish(taken)
      }
      await publishDraft(this.office)
      return null
    })
    expect(this.differencesFrom(this.start), "undo of all").toEqual([])
  }
}
