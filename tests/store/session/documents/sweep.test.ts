import { mkdirSync, readFileSync, writeFileSync } from "node:fs"
import { afterAll, beforeAll, expect, test, vi } from "vitest"
import { loadLivingDemo } from "@/lib/cli/demo/living"
import { TASKS } from "@/lib/platform/aside/tasks"
import { followClock } from "@/lib/platform/clock"
import { db } from "@/lib/platform/db"
import { makeSessionToken, nowSeconds, SESSION_COOKIE } from "@/lib/platform/session-token"
import { forgetFindings } from "@/lib/workflows/readiness/queries/stream"
import { freshDatabase } from "@/tests/support/database"
import { jar } from "@/tests/support/framework/headers"
import { paperFaults } from "@/tests/support/papers/faults"
import { type PaperKind, paperKinds } from "@/tests/support/papers/kinds"
import { addRareStates } from "@/tests/support/papers/rare-states"
import { subjectsOf } from "@/tests/support/papers/subjects"
import { textOf } from "@/tests/support/pdf-text"
import { ALL_ROUNDS } from "@/tests/support/rounds"

// Every kind of paper is made from the demo, then with long texts or with data missing, and in the drill with both.
// The files stay in test-results/papers.

freshDatabase()

/** Kinds that this sweep gets no PDF of, and why. */
const UNSWEPT: Readonly<Record<string, string>> = {
  "absences records": "only a workbook",
  archive: "a zip of other papers",
  "event-file": "no paper",
  stale: "a zip of other papers",
  "tasks template": "only a workbook",
  "visit letter": "an upload",
}

const LONG = [
  `UPDATE "Event" SET title = '岚皋县第十八届人民代表大会常务委员会暨' || title WHERE kind <> 'office'`,
  `UPDATE "Meeting" SET title = title || '暨县人大常委会听取2027年度住房和城乡建设工作情况报告会'`,
  `UPDATE "Person" SET post = post || '、县住房和城乡建设局党组副书记、一级主任科员' WHERE post <> ''`,
  `UPDATE "Person" SET name = '阿依古丽·买买提明' WHERE id IN (SELECT id FROM "Person" ORDER BY name LIMIT 9)`,
  `UPDATE "FollowUpItem" SET title = rtrim(title, '。') || repeat('，并向常委会报告落实情况', 4)`,
]
const MISSING = [
  `UPDATE "Person" SET post = '', phone = ''`,
  `UPDATE "Hotel" SET address = '', phone = ''`,
  `UPDATE "AgendaItem" SET speaker = ''`,
  `UPDATE "OfficeSettings" SET settings = settings - 'name'`,
]
const SUBJECTS_TRIED = 40
const PAGES_READ = 5

const kinds = await paperKinds()
const drawn = [vi.spyOn(TASKS, "renderPdf"), vi.spyOn(TASKS, "renderParts")]
/** The request that gave each kind of paper. */
const requests = new Map<PaperKind, Record<string, string>>()

beforeAll(async () => {
  followClock(Date.parse("2026-12-01T10:20:00+08:00"))
  await loadLivingDemo()
  await addRareStates()
  const { id } = await db().user.findFirstOrThrow({ where: { role: "ADMINISTRATOR" } })
  await db().session.create({ data: { id, userId: id } })
  jar.set(SESSION_COOKIE, await makeSessionToken({ userId: id, sessionId: id, since: nowSeconds() }))
}, 900_000)
afterAll(() => {
  vi.restoreAllMocks()
  followClock(Date.now())
})

async function fileOf({ route, choice }: PaperKind, subject: Record<string, string>, format: "pdf" | "docx") {
  const byFile = /letter$|bulletin$/.test(route.path) ? { file: format } : {}
  const asked = { ...subject, ...choice, ...byFile, format }
  const params = Object.fromEntries(Object.entries(asked).filter(([name]) => route.path.includes(`[${name}]`)))
  for (const spy of drawn) spy.mockClear()
  const request = new Request(`http://localhost/?${new URLSearchParams(asked)}`)
  const bytes = Buffer.from(await (await route.run(request, { params: Promise.resolve(params) })).arrayBuffer())
  return (format === "pdf" ? bytes.subarray(0, 4).toString() === "%PDF" : bytes.includes("word/styles.xml"))
    ? bytes
    : null
}

function keep(data: string, { name }: PaperKind, ending: string, bytes: Buffer): void {
  mkdirSync(`test-results/papers/${data}`, { recursive: true })
  writeFileSync(`test-results/papers/${data}/${name.match(/\w+/g).join("-")}.${ending}`, bytes)
}

/** The faults of one kind of paper, made for the first subject that has it. Null when none has. */
async function faultsOf(data: string, kind: PaperKind): Promise<string[] | null> {
  const known = requests.get(kind)
  for (const subject of known
    ? [known]
    : await db().$queryRawUnsafe(`${subjectsOf(kind.name)} LIMIT ${SUBJECTS_TRIED}`)) {
    // The changed data is in the draft, of which no picture is made.
    const pdf = await fileOf(
      kind,
      data === "usual" || kind.name.endsWith("picture") ? subject : { ...subject, version: "draft" },
      "pdf",
    )
    if (!pdf) continue
    requests.set(kind, subject)
    keep(data, kind, "pdf", pdf)
    const given = drawn[0].mock.lastCall?.[1] ?? drawn[1].mock.lastCall?.[0][0].data
    const faults = paperFaults(await textOf(pdf, PAGES_READ), given)
    const isProse = given?.official || given?.body || given?.blocks?.some(({ kind }) => kind === "script")
    const word = isProse && (await fileOf(kind, subject, "docx"))
    if (word) keep(data, kind, "docx", word)
    return isProse && !word ? [...faults, "it is prose, and has no Word file"] : faults
  }
  return known ? ["it can no longer be made"] : null
}

test.each([
  ["usual", [], kinds],
  ["long", LONG, kinds.filter((_, at) => ALL_ROUNDS || at % 2 === 0)],
  ["missing", MISSING, kinds.filter((_, at) => ALL_ROUNDS || at % 2 === 1)],
])(
  "with %s data, no kind of paper has a fault for which its signer would send it back",
  async (data, changes, tried) => {
    for (const change of changes) await db().$executeRawUnsafe(change)
    if (changes.length > 0) await db().event.updateMany({ data: { draftRevision: { increment: 1 } } })
    for (const { id } of await db().event.findMany()) forgetFindings(id)
    const faults: string[] = []
    for (const kind of tried)
      faults.push(...((await faultsOf(data, kind)) ?? []).map((fault) => `${kind.name}: ${fault}`))
    expect(faults).toEqual([])
  },
  900_000,
)

test("the car accounts were made for a time with trips", async () => {
  const [{ boxes }] = await textOf(readFileSync("test-results/papers/usual/cars-export-register.pdf"), PAGES_READ)
  expect(boxes.map(({ text }) => text).join("")).toContain("已完成")
})

test("every kind was made, or has a reason", () => {
  expect(kinds.filter((kind) => !requests.has(kind)).map(({ name }) => name)).toEqual(Object.keys(UNSWEPT))
})
