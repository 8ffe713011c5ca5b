import fc from "fast-check"
import { expect, test } from "vitest"
import { wordsFor } from "@/lib/platform/messages"
import { ems } from "@/lib/session/documents/rules/fit"
import { imposed } from "@/lib/workflows/handbook/rules/booklet"
import { correctionSentence, correctionsSince, timesFirst } from "@/lib/workflows/handbook/rules/erratum"
import { AREA, emsIn, layOut } from "@/lib/workflows/handbook/rules/layout"
import { wrapped } from "@/lib/workflows/handbook/rules/wrap"

test.each([
  ["县人民医院内科主任", 5, ["县人民医院", "内科主任"]],
  ["请按时入场，对号入座。", 5, ["请", "按时入场，", "对号入座。"]],
  ["宾馆二楼会议室", 6, ["宾馆二楼", "会议室"]],
  ["宾馆一楼餐厅", 5, ["宾馆一楼", "餐厅"]],
  ["王伟（青石）", 5, ["王伟", "（青石）"]],
  ["会议室（二楼）", 4, ["会议室", "（二楼）"]],
  ["Head of the county hospital", 8, ["Head of the", "county hospital"]],
  ["上午\n下午", 9, ["上午", "下午"]],
])("%j in %d ems", (text, width, lines) => expect(wrapped(text, width)).toEqual(lines))

test("every cell is printed whole, inside its column and the page, on the page that its row names", () => {
  const cell = fc.stringOf(fc.constantFrom(..."甲乙丙，（）aW1"), { maxLength: 150, size: "max" })
  const table = fc.record({
    abreast: fc.integer({ min: 1, max: 3 }),
    cells: fc.array(cell, { minLength: 1, maxLength: 60, size: "max" }),
  })
  fc.assert(
    fc.property(fc.array(table, { minLength: 1, maxLength: 3 }), (given) => {
      const tables = given.map(({ abreast, cells }, at) => ({
        title: "表",
        abreast,
        columns: [
          ["号", 2],
          ["文", 3],
        ] as const,
        rows: cells.map((text, row) => ({ key: `${at}-${row}`, cells: [`${at}-${row}`, text] })),
      }))
      const { pages, rows } = layOut([{ key: "part", order: 1, title: "部分", tables }], 3)
      const body = pages.flatMap(({ runs }) => runs.filter(({ look }) => !look))
      const written = body.flatMap(({ lines }) => lines.filter((line) => !line.includes("-")))
      expect(written.join("")).toBe(given.flatMap(({ cells }) => cells).join(""))
      for (const { x, y, width, size, lines } of body) {
        expect(y + lines.length * AREA.pitch).toBeLessThan(AREA.top + (AREA.lines + 0.01) * AREA.pitch)
        expect(x + width).toBeLessThan(AREA.left + AREA.width + 0.01)
        expect(Math.max(...lines.map((line) => ems(line)))).toBeLessThanOrEqual(emsIn(width, size))
      }
      for (const { key, page } of rows)
        expect(pages[page - 3]?.runs.flatMap(({ lines }) => lines)).toContain(key.slice(5))
    }),
    { seed: 7, numRuns: 25, endOnFailure: true },
  )
})

test("folded sheets read in order, and a thick handbook is folded in gatherings", () => {
  const numbers = (count: number) => Array.from({ length: count }, (_, at) => at + 1)
  expect(imposed(numbers(6))).toEqual([
    [null, 1],
    [2, null],
    [6, 3],
    [4, 5],
  ])
  const thick = imposed(numbers(70))
  expect([thick[0], thick[16], thick[32]]).toEqual([
    [32, 1],
    [64, 33],
    [null, 65],
  ])
  expect(
    thick
      .flat()
      .filter(Boolean)
      .sort((a, b) => a - b),
  ).toEqual(numbers(70))
})

test("an erratum names the pages of the printed handbook", () => {
  const row = (key: string, page: number, text = key) => ({ key, page, text })
  const printed = [row("lists a", 4), row("lists b", 5), row("seats a", 6, "1排"), row("seats b", 7)]
  const now = [row("lists b", 4), row("lists c", 4), row("seats c", 5), row("seats a", 5, "2排"), row("seats b", 5)]
  expect(correctionsSince(printed, now).map(({ page, was, is }) => [page, was, is])).toEqual([
    [4, "lists a", ""],
    [5, "", "lists c"],
    [6, "", "seats c"],
    [6, "1排", "2排"],
  ])
})

test("an erratum speaks in sentences, times first, and a column without entries is not printed", () => {
  const book = (time: string, items: string[]) => {
    const rows = items.map((item, at) => ({ key: item, cells: [`${at + 1}.`, item] }))
    const agenda = {
      title: "开幕大会",
      columns: [
        ["", 1],
        ["", 9],
      ],
      subject: 1,
      rowsAre: "item",
      rows,
    }
    const columns = [
      ["时间", 1],
      ["会议", 1],
      ["备注", 1],
    ]
    const schedule = { title: "1月13日", columns, subject: 1, rows: [{ key: "m", cells: [time, "开幕大会", ""] }] }
    return layOut(
      [
        { key: "agenda", title: "议程", tables: [agenda] },
        { key: "schedule", title: "日程", tables: [schedule] },
      ],
      3,
    )
  }
  const now = book("09:00", ["工作报告", "选举"])
  const { times, others } = timesFirst(correctionsSince(book("08:30", ["奏国歌", "工作报告"]).rows, now.rows))
  const t = wordsFor("zh-CN", "handbook")
  expect([...times, ...others].map((own) => correctionSentence(own, now.words, t, "zh-CN"))).toEqual([
    "第3页：1月13日，开幕大会，时间由“08:30”改为“09:00”。",
    "第3页：开幕大会，工作报告，改为第1项。",
    "第3页：开幕大会的议程增加“选举”。",
    "第3页：开幕大会的议程删除“奏国歌”。",
  ])
  expect(now.pages[0].runs.flatMap(({ lines }) => lines).slice(-6)).toEqual([
    "日程",
    "1月13日",
    "时间",
    "会议",
    "09:00",
    "开幕大会",
  ])
})

test("short parts follow one another, and no title is parted from its first row", () => {
  const part = (key: string, count: number) => {
    const rows = Array.from({ length: count }, (_, at) => ({ key: `${at}`, cells: [`第${at}行`] }))
    return { key, order: 1, title: key, tables: [{ title: "表", columns: [["文", 1]] as const, rows }] }
  }
  expect(layOut([part("a", 3), part("b", 3), part("c", 3)], 3).contents.map(({ page }) => page)).toEqual([3, 3, 3])
  for (let count = 1; count < 70; count++) {
    const { contents, rows, pages } = layOut([part("a", count), part("b", 40)], 3)
    const { page } = rows.find(({ key }) => key === "b 0")
    expect(contents[1].page).toBe(page)
    const { runs } = pages[page - 3]
    const title = runs.findIndex(({ lines }) => lines[0] === "b")
    for (const { y, lines } of runs.slice(0, title)) expect(y + lines.length * AREA.pitch).toBeLessThan(runs[title].y)
  }
})

test("a day that an earlier print worded as a screen does is no erratum", () => {
  const row = (text: string) => [{ key: "schedule a", page: 3, text }]
  const printed = row("2027年1月12日 周二 · 开幕")
  expect(correctionsSince(printed, row("2027年1月12日（星期二） · 开幕"))).toEqual([])
  expect(correctionsSince(printed, row("2027年1月12日（星期二） · 闭幕"))[0].was).toBe("2027年1月12日（星期二） · 开幕")
})

test.each([
  ["room", "青石代表团 · 云溪宾馆", ["209"], "孙秀兰（青石代表团）不再入住云溪宾馆，原房号209"],
  ["rider", "2号车", [], "孙秀兰不再乘坐2号车"],
  ["seat", "预备会议", ["3排3座"], "预备会议，孙秀兰不安排座位，原座位为3排3座"],
  ["member", "青石代表团", ["团长"], "孙秀兰不再列入青石代表团名单"],
])("an erratum says for whom a %s is gone", (rowsAre, title, more, sentence) => {
  const book = (...names: string[]) => {
    const rows = names.map((name) => ({ key: name, cells: [name, ...more] }))
    const columns = rows[0].cells.map(() => ["", 1])
    return layOut([{ key: "part", title: "部分", tables: [{ title, rowsAre, columns, rows }] }], 3)
  }
  const now = book("李勇")
  const [gone] = correctionsSince(book("孙秀兰", "李勇").rows, now.rows)
  expect(correctionSentence(gone, now.words, wordsFor("zh-CN", "handbook"), "zh-CN")).toBe(`第3页：${sentence}。`)
})

test("an erratum names only the part of a table's title that has changed", () => {
  const book = (title: string) => {
    const rows = [{ key: "马", cells: ["马文伟", "209"] }]
    const columns = [
      ["姓名", 1],
      ["房号", 1],
    ]
    return layOut([{ key: "part", title: "部分", tables: [{ title, rowsAre: "room", columns, rows }] }], 3)
  }
  const now = book("云岭乡代表团 · 澜川宾馆")
  const [moved] = correctionsSince(book("双河乡代表团 · 澜川宾馆").rows, now.rows)
  expect(correctionSentence(moved, now.words, wordsFor("zh-CN", "handbook"), "zh-CN")).toBe(
    "第3页：澜川宾馆，马文伟，由“双河乡代表团”改为“云岭乡代表团”。",
  )
})

test("a seat shows the beginning of a long name only if no other name begins so", () => {
  const names = ["买买提·艾力", "买买提·吐尔逊", "阿依古丽·热合曼", "王伟"]
  const seats = names.map((name, x) => ({ key: name, label: String(x), name, fill: "#ffffff", x }))
  const rows = names.map((key) => ({ key, cells: [key] }))
  const tables = [{ title: "开幕", columns: [["", 1]], rows, chart: [{ section: "一楼", label: "1", seats }] }]
  const { pages } = layOut([{ key: "seats", title: "座次", tables }], 3)
  expect(pages.flatMap((page) => page.seats.map(({ name }) => name))).toEqual(["*", "*", "阿依古*", "王伟"])
})

test("a section of a chart that fits a page is not cut", () => {
  const seated = ["a", "b", "c"].map((key) => ({ key, cells: [key] }))
  const chart = seated.map(({ key }) => ({
    section: "主席台",
    label: key,
    seats: [{ key, label: "1", name: key, fill: "#ffffff", x: 0 }],
  }))
  for (let count = 1; count < 40; count++) {
    const rows = Array.from({ length: count }, (_, at) => ({ key: `${at}`, cells: ["行"] }))
    const columns = [["", 1]]
    const tables = [
      { title: "", columns, rows },
      { title: "开幕", columns, rows: seated, chart },
    ]
    const { pages } = layOut([{ key: "seats", title: "座次", tables }], 3)
    expect(pages.filter(({ seats }) => seats.length > 0)).toHaveLength(1)
  }
})
