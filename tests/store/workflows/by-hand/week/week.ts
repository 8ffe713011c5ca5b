// Lives through the steps of a week, and reports what happens to an observer.

import { vi } from "vitest"
import { dayAfter } from "@/lib/kernel/when/days"
import { dayOf } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { pickerOf, randomOf } from "@/tests/support/random"
import { at } from "../../publishing/session"
import { DAYS, type Truth, UNLUCKY, ZONE } from "./cast"
import { CHANGES, type Changed, EDITS, NothingToDo, type Scene, withdrawLeave } from "./changes"
import { Auditor } from "./figures"
import { copyText, loadWaiting, runJobs, sendMail, tick, type Waiting } from "./notices"
import type { Office } from "./office"
import type { Oracle } from "./oracle"
import { ROLE_CHANGES, ROLE_EDITS } from "./roles"
import { confirmByPhone, ROTA_CHANGES, ROTA_EDITS } from "./rota"
import { closeMeeting, givePost, join } from "./session-days"
import { loadTruth } from "./truth"

export const FIRST_MORNING: Date = at("2027-01-08", "09:29")

const setClock = (instant: Date | number): void => void vi.mocked(clock.now).mockReturnValue(new Date(instant))
const privateLines = ({ waiting }: Week): Waiting[] => waiting.filter(({ way }) => way === "private")
const unluckyLines = (week: Week): Waiting[] => privateLines(week).filter(({ readers }) => UNLUCKY.includes(readers[0]))
const groupTexts = ({ waiting }: Week): Waiting[] => waiting.filter(({ covers }) => covers?.length > 0)
const headOf = ({ text }: Waiting): string => text.replaceAll("\n", "").slice(0, 24)

type Edits = Record<string, (scene: Scene) => Promise<Changed>>

async function changeAndBack(scene: Scene, week: Week, edits: Edits): Promise<Changed> {
  const { what, back } = await scene.pick(Object.values(edits))(scene)
  await week.look()
  await back()
  return { what }
}

async function copyChangeAndTick(scene: Scene, week: Week, edits: Edits): Promise<Changed> {
  const edit = scene.pick(Object.values(edits))
  const before = new Set(week.waiting.map(({ text }) => text))
  const { what, back } = await edit(scene)
  await week.look()
  const lines = privateLines(week).filter(({ text }) => !before.has(text))
  if (lines.length === 0) return { what: `${what}, with nothing to copy` }
  const { truth } = week
  const copied = await week.copy(scene.pick(lines))
  await back()
  await week.look()
  if (await tick(scene, copied)) week.oracle.hear(copied, truth)
  return { what: `${what}, copy for ${copied.readers}, change back, tick` }
}

const ROTA_STEPS = {
  ...ROTA_CHANGES,
  "change a post and change back": (scene, week) => changeAndBack(scene, week, ROTA_EDITS),
  "copy, change a post, tick": (scene, week) => copyChangeAndTick(scene, week, ROTA_EDITS),
  async "confirm posts"(scene, { oracle, truth }) {
    const page = await confirmByPhone(scene)
    oracle.mayHear(page, truth)
    oracle.hear(page, truth)
    return { what: page.readers[0] }
  },
} satisfies Record<string, (scene: Scene, week: Week) => Promise<Changed>>

const ROLE_STEPS = {
  ...ROLE_CHANGES,
  "change a role and change back": (scene, week) => changeAndBack(scene, week, ROLE_EDITS),
  "copy, change a role, tick": (scene, week) => copyChangeAndTick(scene, week, ROLE_EDITS),
} satisfies Record<string, (scene: Scene, week: Week) => Promise<Changed>>

const STEPS = {
  ...CHANGES,
  ...ROTA_STEPS,
  ...ROLE_STEPS,
  async "withdraw leave"(scene, week) {
    const name = await withdrawLeave(scene)
    week.oracle.withdrawLeave(name, week.truth)
    return { what: name }
  },
  join,
  "give a new post": givePost,
  async "close a meeting"(scene, week) {
    const title = await closeMeeting(scene)
    week.auditor.allowRecording(title)
    return { what: title }
  },
  "change and change back": (scene, week) => changeAndBack(scene, week, EDITS),
  "tick one": ({ pick }, week) => week.tell(pick([...privateLines(week), ...unluckyLines(week)])),
  "tick the group": ({ pick }, week) => week.tell(pick(groupTexts(week))),
  async "copy without ticking"({ pick }, week) {
    return { what: headOf(await week.copy(pick(unluckyLines(week)))) }
  },
  "copy, change, tick": (scene, week) => copyChangeAndTick(scene, week, EDITS),
  "send the mail": (_, week) => week.sendMail(),
  async "tell everybody"(_, week) {
    for (let left = 60; privateLines(week).length > 0; left--) {
      if (left === 0) throw new Error("Ticking does not empty the list.")
      await week.tell(groupTexts(week)[0] ?? privateLines(week)[0])
      week.waiting = await loadWaiting(week.office)
    }
    return week.sendMail()
  },
  "pass hours": async ({ pick }, week) => week.waitUntil(+clock.now() + pick([1, 2, 4]) * 3_600_000),
  "pass a night": async (_, week) => week.waitUntil(+at(dayAfter(dayOf(clock.now(), ZONE), 1), "07:29")),
} satisfies Record<string, (scene: Scene, week: Week) => Promise<Changed>>

export type StepName = keyof typeof STEPS
export const STEP_NAMES = Object.keys(STEPS) as StepName[]
export const ROTA_STEP_NAMES = Object.keys(ROTA_STEPS) as StepName[]
export const ROLE_STEP_NAMES = Object.keys(ROLE_STEPS) as StepName[]
/** Each step has its own seed, so that it makes the same choices when others are left out. */
export type Step = readonly [name: StepName, seed: number]

export const TELLING: readonly StepName[] = [
  "tick one",
  "tick the group",
  "copy without ticking",
  "send the mail",
  "tell everybody",
]

export class Week {
  readonly auditor: Auditor
  truth: Truth
  waiting: Waiting[] = []
  private readonly plan: Scene["plan"] = { hasDraft: false, undoable: [] }
  private isOutboxEmpty = false

  constructor(
    readonly office: Office,
    readonly oracle: Oracle,
  ) {
    this.auditor = new Auditor(office, oracle.faults)
    setClock(+FIRST_MORNING + 100)
  }

  /** Reads what is true and what waits, and has the oracle judge it. */
  async look(): Promise<void> {
    await runJobs()
    this.truth = await loadTruth(this.office)
    this.waiting = await loadWaiting(this.office)
    this.oracle.check(this.truth, this.waiting, this.isOutboxEmpty)
    this.isOutboxEmpty = false
    setClock(+clock.now() + 100)
  }

  /** Returns what the step did, or null if there was nothing for it to do. */
  async take([name, seed]: Step): Promise<string | null> {
    const picker = pickerOf(randomOf(seed))
    const pick = <T>(choices: readonly T[]): T => {
      if (choices.length === 0) throw new NothingToDo()
      return picker(choices)
    }
    try {
      const { what } = await STEPS[name](
        {
          ...this.office,
          truth: this.truth,
          plan: this.plan,
          pick,
          isInvited: (person) => this.oracle.isInvited(person),
        },
        this,
      )
      const { onLeave } = this.truth
      await this.look()
      // Reading the figures is slow, and until a day has passed only leave changes them.
      const isDue = dayOf(clock.now(), ZONE) > DAYS[0] || onLeave.length !== this.truth.onLeave.length
      if (isDue && !TELLING.includes(name)) await this.auditor.check(this.truth, this.plan.hasDraft)
      return what
    } catch (error) {
      if (error instanceof NothingToDo) return null
      throw error
    }
  }

  async copy(line: Waiting): Promise<Waiting> {
    const copied = await copyText(this.office, line)
    this.oracle.mayHear(copied, this.truth)
    return copied
  }

  /** A private text is copied first, so that the tick cannot stand for an older copy. */
  async tell(line: Waiting): Promise<Changed> {
    const message = line.way === "private" ? await this.copy(line) : line
    if (!(await tick(this.office, message))) throw new Error(`A waiting text cannot be ticked: ${line.text}`)
    this.oracle.hear(message, this.truth)
    return { what: headOf(line) }
  }

  async sendMail(): Promise<Changed> {
    const mails = await sendMail()
    this.oracle.receiveMail(mails, this.truth)
    this.isOutboxEmpty = true
    return { what: `${mails.length} mails` }
  }

  waitUntil(instant: number): Changed {
    setClock(instant)
    this.plan.undoable = []
    return { what: clock.now().toLocaleString("sv", { timeZone: ZONE }) }
  }
}
