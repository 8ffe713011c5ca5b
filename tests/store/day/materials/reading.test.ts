import { expect, test } from "vitest"
import { GET as look } from "@/app/p/[link]/look/route"
import { GET as original } from "@/app/p/[link]/materials/[materialId]/original/route"
import { GET as paper } from "@/app/p/[link]/materials/[materialId]/route"
import { linkTokensFor } from "@/lib/core/accounts/store/links"
import { endAllReading } from "@/lib/day/materials/store/edit"
import { jobs } from "@/lib/day/materials/store/jobs"
import { addVersion } from "@/lib/day/materials/store/versions"
import { db } from "@/lib/platform/db"
import { reportPdf } from "@/tests/rules/day/materials/report"
import { lateDesk, later } from "@/tests/store/workflows/late-change/desk"
import { accepted } from "@/tests/store/workflows/publishing/flow"
import { freshDatabase } from "@/tests/support/database"
import { jar } from "@/tests/support/framework/headers"
import { pdfFile, readablePaper } from "./papers"

freshDatabase()
jar.set("huiwu-size", "huge")

test("the current version is read as text under the reader's name, by its readers only, and for as long as its original", async () => {
  const { session, idOf } = await lateDesk()
  const { eventId, organiser } = session
  const materialId = await readablePaper(organiser, { eventId, title: "政府工作报告", form: "screen" }, later(0))
  const linkOf = async (name: string): Promise<string> =>
    accepted(await linkTokensFor(organiser, eventId, [idOf(name)]))[0]?.path.slice("/p/".length) ?? ""
  const wang = await linkOf("王伟")
  const open = (view: typeof paper, search: string, link = wang) =>
    view(new Request(`http://localhost/?${search}`), { params: Promise.resolve({ link, materialId }) })
  const html = async (search: string, view = paper): Promise<string> => (await open(view, search)).text()

  for (const job of jobs) await job.run(later(0))
  expect(await db().materialText.count()).toBe(1)
  const file = new File([new Uint8Array(reportPdf())], "报告.pdf")
  accepted(await addVersion(organiser, { eventId, materialId, version: 1, note: "修改数据", file }))
  const second = await html("page=2&mark=第11批")
  expect(second).toMatch(
    /font-size:25px.*原版第 2 页，共 6 页.*<mark id="found"[^>]*>第11批<.*original\?page=2&amp;enlarged"[^>]*>此处有一张表格/,
  )
  expect(second).toMatch(/<pattern.*王伟.*<\/pattern>/)
  expect(second).not.toMatch(/财政收入|<img/)
  expect(await html("page=2&on")).not.toContain("第11批")
  expect(await html("page=5")).toContain("picture?page=5")
  expect(await html("page=2", original)).toContain("picture?page=2")
  const [, block] = /href="\?page=2&amp;on#(b\d+)"[^>]*>二、今年/.exec(await html("contents")) ?? []
  expect(second).toMatch(new RegExp(`id="${block}"[^>]*>二、今年`))
  expect((await open(paper, "page=2&mark=财政收入")).headers.get("location")).toMatch(/original\?page=2$/)
  expect((await open(paper, "")).headers.get("cache-control")).toBe("private, no-store")
  const wayBack = async (back: string) =>
    (await open(look, `size=large&back=${encodeURIComponent(back)}`)).headers.get("location")
  expect([await wayBack("/materials/a?page=2"), await wayBack("/../x")]).toEqual([
    `/p/${wang}/materials/a?page=2`,
    `/p/${wang}`,
  ])

  accepted(await addVersion(organiser, { eventId, materialId, version: 2, note: "扫描件", file: pdfFile(["\ue001"]) }))
  expect(await html("")).toContain("picture?page=1")
  expect(await html("")).not.toContain("大字")

  const statuses = (link: string) =>
    Promise.all([paper, original].map(async (view) => (await open(view, "", link)).status))
  expect([await statuses(wang), await statuses(await linkOf("周海燕"))]).toEqual([
    [200, 200],
    [404, 404],
  ])
  accepted(await endAllReading(organiser, { eventId }))
  expect(await statuses(wang)).toEqual([404, 404])
})
