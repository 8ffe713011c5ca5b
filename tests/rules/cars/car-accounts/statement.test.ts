import { expect, test } from "vitest"
import { statementPaper } from "@/lib/cars/car-accounts/templates/accounts"
import { wordsFor } from "@/lib/platform/messages"

const payer = { kind: "person", id: "p", name: "崔毅" }
const entry = (id: string, kind: string, fen: number, tripId: string | null) => {
  return { id, kind, fen, tripId, payer, day: "2027-09-22", requestId: id, reversesId: null, note: "" }
}
const entries = [entry("a", "TOP_UP", 50_000, null), entry("b", "TRIP", -2000, "t"), entry("c", "TRIP", -2000, "t")]
const statement = { payer, entries, hasAllowance: true, opening: 0, granted: 50_000, used: 4000, closing: 46_000 }
const amounts = (format: "pdf" | "xlsx") => {
  const wording = { t: wordsFor("zh-CN", "carAccounts"), locale: "zh-CN", officeName: "", format }
  const { blocks } = statementPaper(
    { month: "2027-09", statements: [statement], trips: new Map(), unrecorded: [] },
    wording,
  )
  return blocks[1].rows.map((row) => row.slice(format === "pdf" ? 3 : 4))
}

test("a printed statement has one line for a trip, and costs without a sign; its workbook keeps every entry", () => {
  expect(amounts("pdf")).toEqual([
    ["500.00", "", "500.00"],
    ["", "40.00", "460.00"],
  ])
  expect(amounts("xlsx").map(([amount]) => amount)).toEqual([500, -20, -20])
})
