import { beforeAll, beforeEach, describe, expect, it, vi } from "vitest"
import { POST as takeForm } from "@/app/p/[link]/forms/[form]/route"
import { FORMS } from "@/app/p/[link]/forms/forms"
import { db } from "@/lib/platform/db"
import { makeSessionToken, nowSeconds, SESSION_COOKIE } from "@/lib/platform/session-token"
import { WORLD } from "@/tests/support/actions/world"
import { jar } from "@/tests/support/framework/headers"
import { discoverActions, type FoundAction, filesWithServerActions } from "../../support/actions/discover"
import { ACTION_INPUTS, type Trial } from "../../support/actions/inputs"
import { FORM_INPUTS } from "../../support/actions/inputs-others"
import { type KeptRows, keepRows } from "../../support/actions/kept-world"
import { twoClerks } from "../../support/actions/two-clerks"
import {
  ADMINISTRATOR,
  ENDED,
  LINK,
  makeWorld,
  sessionOf,
  tokenOfLink,
  VISITORS,
  type Visitor,
} from "../../support/actions/world"
import { freshDatabase } from "../../support/database"

freshDatabase()

const actions = await discoverActions()
const trialOf = (action: FoundAction): Trial => ACTION_INPUTS[action.name] ?? { input: undefined }
const known = actions.filter((action) => ACTION_INPUTS[action.name])
const guardedBy = (guard: Trial["guard"]) => known.filter((action) => (trialOf(action).guard ?? "session") === guard)

async function signIn(userId: string): Promise<void> {
  jar.set(SESSION_COOKIE, await makeSessionToken({ userId, sessionId: sessionOf(userId), since: nowSeconds() }))
}

/** What came of it: "ok", a refusal's code, or where a form post was sent. */
async function outcomeOf(action: FoundAction, input: unknown): Promise<string> {
  try {
    const outcome = (await action.run(input)) as { ok?: boolean; refusal?: { code: string } } | undefined
    return outcome?.ok === false ? (outcome.refusal?.code ?? "?") : "ok"
  } catch (error) {
    const digest = (error as { digest?: unknown }).digest
    if (typeof digest === "string" && digest.startsWith("NEXT_")) return digest
    throw error
  }
}

const forms = Object.entries(FORM_INPUTS)
let posts = 0

it("every form of a delegate's page has an input to be tried with", () => {
  expect(Object.keys(FORM_INPUTS).sort()).toEqual([...FORMS.keys()].sort())
})

/** Posts a form of a delegate's page. Returns where it leads, or its status. */
async function postForm(form: string, link: string, fields: unknown): Promise<string | number> {
  const body = new URLSearchParams(fields as Record<string, string>)
  const request = new Request(`http://localhost/p/${encodeURIComponent(link)}/forms/${form}`, { method: "POST", body })
  // Three seconds apart, to stay below what one delegate may post in a minute.
  // From an hour ago: after a time to come, the database client would go on making ids of that time for later files.
  const later = vi.spyOn(Date, "now").mockReturnValue(Date.now() - 3_600_000 + 3000 * posts++)
  const answer = await takeForm(request, { params: Promise.resolve({ link, form }) }).finally(() => later.mockRestore())
  return answer.headers.get("location") ?? answer.status
}

let world: KeptRows
beforeAll(async () => {
  await makeWorld()
  world = await keepRows()
})
beforeEach(async () => {
  jar.clear()
  await world.restore()
})

describe("every server action", () => {
  it("lies in a file called actions.ts below app", () => {
    expect(filesWithServerActions().filter((file) => !/^app\/.*\/actions\.ts$/.test(file))).toEqual([])
  })

  it("is noticed when it changes a row, also through a foreign key, and the row is put back", async () => {
    await db().event.updateMany({ where: { id: "none" }, data: { title: "" } })
    expect(await world.changedTables()).toEqual([])
    await db().meeting.deleteMany({ where: { id: WORLD.meetingId } })
    expect(await world.changedTables()).toEqual(expect.arrayContaining(["Meeting", "SeatingPlan"]))
    await world.restore()
    expect(await db().seatingPlan.count({ where: { meetingId: WORLD.meetingId } })).toBe(1)
  })

  it.each(actions.map((action) => [action.name, action]))("%s has an input to be tried with", (name, action) => {
    expect(
      ACTION_INPUTS[name],
      `${name} (${action.file}) is not tried yet. Add a line to tests/support/actions/inputs-*.ts: ${name}: { input: { … } } ` +
        "with an input that is right for the seeded event (tests/support/actions/world.ts).",
    ).toBeDefined()
  })

  it("has a name of its own, and no input is left over", () => {
    const names = actions.map((action) => action.name)
    expect(names.filter((name, index) => names.indexOf(name) !== index)).toEqual([])
    expect(Object.keys(ACTION_INPUTS).filter((name) => !names.includes(name))).toEqual([])
  })
})

describe("refused, and nothing is changed", () => {
  it.each([...guardedBy("session"), ...guardedBy("own")].map((action) => [action.name, action]))(
    "%s, without a session, with one that has ended, and for visitors without the right",
    async (_name, action) => {
      const { input, guard = "session", allowedFor = [] } = trialOf(action)
      expect(await outcomeOf(action, input), "no session").toBe("not_signed_in")
      jar.set(SESSION_COOKIE, "not-a-token")
      expect(await outcomeOf(action, input), "no token").toBe("not_signed_in")
      for (const [why, userId] of Object.entries(ENDED)) {
        if (why === "first_password" && guard === "own") continue
        await signIn(userId)
        expect(await outcomeOf(action, input), why).toBe("not_signed_in")
      }
      for (const visitor of guard === "session" ? (Object.keys(VISITORS) as Visitor[]) : []) {
        if (allowedFor.includes(visitor)) continue
        await signIn(VISITORS[visitor].id)
        expect.soft(await outcomeOf(action, input), visitor).toMatch(/^(not_allowed|no_such_\w+)$/)
      }
      expect(await world.changedTables()).toEqual([])
    },
  )

  describe("with a wrong token", () => {
    it.each(guardedBy("token").map((action) => [action.name, action]))("%s", async (_name, action) => {
      expect(await outcomeOf(action, trialOf(action).input)).not.toBe("ok")
      expect(await world.changedTables()).toEqual([])
    })

    it.each(forms)("form %s", async (form, fields) => {
      for (const link of ["", "x", "A".repeat(43), LINK.id]) expect(await postForm(form, link, fields)).toBe(404)
      expect(await world.changedTables()).toEqual([])
    })
  })

  describe("with another delegate's link", () => {
    // The choice of channels names nobody: it is always one's own.
    it.each(forms.filter(([form]) => form !== "channels"))("form %s", async (form, fields) => {
      await postForm(form, tokenOfLink(LINK.otherId), fields)
      // Their own link may remember what they have seen; nothing of anybody else's may move.
      expect((await world.changedTables()).filter((table) => table !== "PersonalLink")).toEqual([])
    })
  })
})

/** The input once for each text in it, that text with a zero character at its end. */
function withZeros(input: unknown): { path: string; changed: unknown }[] {
  if (typeof input === "string") return [{ path: "", changed: `${input}\0` }]
  if (typeof input !== "object" || input === null || input instanceof Blob) return []
  return Object.entries(input).flatMap(([key, value]) =>
    withZeros(value).map(({ path, changed }) => ({
      path: path === "" ? key : `${key}.${path}`,
      changed: Array.isArray(input) ? input.with(Number(key), changed) : { ...input, [key]: changed },
    })),
  )
}

describe("characters that cannot be stored are refused, and the field is named", () => {
  it.each([...guardedBy("session"), ...guardedBy("own")].map((action) => [action.name, action]))(
    "%s",
    async (_name, action) => {
      await signIn(ADMINISTRATOR)
      const changes = withZeros(trialOf(action).input)
      const outcomes: unknown[] = []
      for (const { changed } of changes) outcomes.push(await action.run(changed))
      // A text that the zero makes too long also names its limit.
      expect(outcomes).toMatchObject(
        changes.map(({ path }) => ({ ok: false, refusal: { code: "bad_input", fields: [path] } })),
      )
    },
  )

  it.each(forms)("form %s", async (form, fields) => {
    for (const { changed } of withZeros(fields))
      expect(await postForm(form, tokenOfLink(LINK.id), changed)).toContain("refused=bad_input")
    expect(await postForm(form, "a\0b", fields)).toBe(404)
  })
})

describe("allowed to an administrator or the delegate: so the inputs above are right", () => {
  it.each(guardedBy("session").map((action) => [action.name, action]))("%s", async (_name, action) => {
    await signIn(ADMINISTRATOR)
    const { input, mayRefuse = [] } = trialOf(action)
    expect(["ok", ...mayRefuse]).toContain(await outcomeOf(action, input))
  })

  it.each(forms)("form %s", async (form, fields) => {
    await db().task.updateMany({ data: { ownerId: WORLD.personId } })
    // No door shows a code here, and this delegate is neither staff nor on duty.
    const refusals: Record<string, string> = {
      "check-in": "door_code_wrong",
      "ask-swap": "no_such_shift",
      "shift-note": "no_such_shift",
      "confirm-shifts": "no_such_shift",
      "take-shift": "no_such_shift",
      "give-back-shift": "no_such_shift",
      "take-over": "no_such_shift",
      "answer-swap": "swap_not_open",
      "report-incident": "not_allowed",
      "give-name": "not_allowed",
      "unit-places": "not_allowed",
      "notice-reply": "not_allowed",
      "unit-reply": "not_allowed",
      "unit-replies": "not_allowed",
      "name-approver": "not_allowed",
      endorse: "no_such_leave",
      "write-bulletin": "no_such_delegation",
      "answer-bulletin": "no_such_bulletin",
    }
    const led = await postForm(form, tokenOfLink(LINK.id), fields)
    expect(led).toContain(refusals[form] ? `refused=${refusals[form]}` : "said=")
  })
})

describe("the second of two clerks who save one form does not wipe out what the first has typed", () => {
  const held: string[] = []

  it.each(guardedBy("session").map((action) => [action.name, action]))("%s", async (name, action) => {
    await signIn(ADMINISTRATOR)
    const found = await twoClerks(action, trialOf(action).input, world)
    held.push(...found.held.map((field) => `${name} ${field}`))
    expect(found.lost).toEqual([])
  })

  it("was tried on a person, a hotel and the notes of the handbook, among many", () => {
    expect(held).toEqual(
      expect.arrayContaining(["updatePersonAction post", "saveHotelAction address", "chooseHandbookAction notes"]),
    )
    expect(held.length).toBeGreaterThan(80)
  })
})

describe("a file that is marked as secret is refused, and nothing is changed", () => {
  // The seeded event has no paper to attach a file to; tests/store/day/materials tries that.
  const withFile = known
    .filter((action) => Object(trialOf(action).input).file instanceof File)
    .filter(({ name }) => name !== "attachMaterialFileAction")

  it("is tried on the importers", () => expect(withFile.length).toBeGreaterThan(25))

  it.each(withFile.map((action) => [action.name, action]))("%s", async (_name, action) => {
    await signIn(ADMINISTRATOR)
    const input = trialOf(action).input as { file: File }
    const file = new File([input.file], `机密★1年 ${input.file.name}`)
    expect(await outcomeOf(action, { ...input, file })).toBe("file_marked_secret")
    expect(await world.changedTables()).toEqual([])
  })
})
