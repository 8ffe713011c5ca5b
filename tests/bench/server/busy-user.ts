import { writeWorkbook } from "@/lib/platform/xlsx"
import { pastedNames } from "../../support/pasted-names"
import { postAction } from "../../support/post-action"
import { rosterFile } from "../../support/roster-file"
import type { Stage } from "./stage"

/** A schedule as a grid: times before the rows, days above the columns, a meeting in every cell. */
function gridFile(rows: number, columns: number): Promise<Uint8Array> {
  const clock = (row: number) => `${8 + (Math.floor(row / 60) % 12)}:${String(row % 60).padStart(2, "0")}`
  return writeWorkbook([
    {
      name: "日程",
      columns: ["时间", ...Array.from({ length: columns }, (_, column) => `1月${11 + (column % 5)}日`)].map(
        (header) => ({ header }),
      ),
      rows: Array.from({ length: rows }, (_, row) => [
        clock(row),
        ...Array.from({ length: columns }, (_, column) => `第${row}次${column}座谈会`),
      ]),
    },
  ])
}

/** What one signed-in user can ask for, many times at once. Each resolves to the answer in short. */
export async function busyUser(origin: string, { eventId, seated, cookie }: Stage) {
  const headers = { cookie: `${cookie.name}=${cookie.value}`, origin }
  const done = async (answer: Response): Promise<number> => {
    await answer.arrayBuffer()
    return answer.status
  }
  const get = (address: string) => fetch(origin + address, { headers }).then(done)
  const upload = async (action: string, page: string, file: Uint8Array): Promise<string> => {
    const input = { eventId, file: "$B1", answers: {} }
    const sheet = new File([new Uint8Array(file)], "表.xlsx")
    const { status, refused } = await postAction({ origin, cookie }, action, page, input, sheet)
    return refused ? `${status} ${refused}` : `${status}`
  }
  const people = await rosterFile(5000)
  const names = pastedNames(3000)
  const grid = await gridFile(480, 20)
  const table = JSON.stringify({
    name: "错误",
    columns: Array.from({ length: 10 }, (_, n) => ({ header: `列${n}` })),
    rows: Array.from({ length: 10_000 }, (_, row) => Array.from({ length: 10 }, (_, n) => `第${row}行第${n}列的内容`)),
  })
  const event = `/events/${eventId}`
  return {
    "printing slips": () => get(`/api${event}/documents/slips?format=pdf`),
    "printing a chart": () => get(`/api${event}/documents/seat-chart?format=pdf&meeting=${seated[0]}`),
    "previewing 5,000 people": () => upload("previewImportAction", `${event}/people/import`, people),
    "previewing 3,000 pasted names": () => upload("previewImportAction", `${event}/people/import`, names),
    "previewing a grid of 9,600 meetings": () => upload("previewScheduleAction", `${event}/schedule/import`, grid),
    "writing 10,000 rows": () =>
      fetch(`${origin}/api/spreadsheet`, {
        method: "POST",
        headers: { ...headers, "content-type": "application/json" },
        body: table,
      }).then(done),
    "opening the schedule": () => get(`${event}/schedule`),
    "opening the list of people": () => get(`${event}/people`),
    "opening seats": () => get(`${event}/seating/${seated[0]}`),
  }
}
