import { answerForm, answerWithPage, typedIn } from "@/app/_link/answer-form"
import { checkedRoute } from "@/app/_link/checked-route"
import { gonePage } from "@/app/_link/document"
import { letterAnswer, REPLIES_ROUTE_LIMITS } from "@/app/p/[link]/replies/link-parts"
import type { UnitActor } from "@/lib/deputies/replies/schema/handling"
import { replyInput, replyScanInput, reportInput, requestInput, rowInput } from "@/lib/deputies/replies/schema/inputs"
import { reportOnPromise } from "@/lib/deputies/replies/store/promises"
import { saveReply } from "@/lib/deputies/replies/store/replies"
import { askOfDesk, removeRequest } from "@/lib/deputies/replies/store/requests"
import { scanReply } from "@/lib/deputies/replies/store/scans"
import { accept, type Outcome } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { delegateForm } from "@/lib/platform/delegate-form"
import { route } from "@/lib/platform/route"
import { LARGEST_SCAN_MB } from "@/lib/session/letters/schema/scan"
import { unitReader } from "../reader"
import { groupIn } from "./unit-forms"
import { previewPage, unitPage } from "./unit-page"

type Context = { params: Promise<{ token: string; assignmentId: string }> }

/** Room for a scan over a weak connection, and for one that is too large to be refused in words. */
const LIMITS = { ...REPLIES_ROUTE_LIMITS, bytes: 2 * LARGEST_SCAN_MB * 2 ** 20, seconds: 300 } as const

const takeScan = delegateForm("unit.scan", replyScanInput, async (unit: UnitActor, input) => {
  const changed = await scanReply(unit, input, clock.now())
  return changed.ok ? accept(input.file ? "scanned" : "unscanned") : changed
})

const FORMS = new Map<string, (unit: UnitActor, fields: unknown) => Promise<Outcome<string>>>([
  ["scan", takeScan],
  ["unscan", takeScan],
  ["reply", delegateForm("unit.reply", replyInput, (unit: UnitActor, input) => saveReply(unit, input, clock.now()))],
  [
    "request",
    delegateForm("unit.request", requestInput, (unit: UnitActor, input) => askOfDesk(unit, input, clock.now())),
  ],
  [
    "withdraw",
    delegateForm("unit.withdraw", rowInput, (unit: UnitActor, input) => removeRequest(unit, input, clock.now())),
  ],
  [
    "report",
    delegateForm("unit.report", reportInput, (unit: UnitActor, input) => reportOnPromise(unit, input, clock.now())),
  ],
])

/** One item of the unit that has this standing link, or with `reply` its 答复函. */
export const GET = route({}, async (request: Request, { params }: Context) => {
  const { token, assignmentId } = await params
  const reader = await unitReader(token)
  if (!reader) return gonePage()
  const search = new URL(request.url).searchParams
  return (await letterAnswer(reader.unit, search)) ?? unitPage(reader, assignmentId, search.get("said"))
})

/** Takes any form of that page. */
export const POST = checkedRoute("/handling/[assignmentId]", LIMITS, async (request: Request, { params }: Context) => {
  const { token, assignmentId } = await params
  const reader = await unitReader(token)
  if (!reader) return gonePage()
  const withFiles = request.headers.get("content-type")?.startsWith("multipart/form-data")
  const fields = withFiles
    ? await request.formData().catch(() => new FormData())
    : new URLSearchParams(await request.text())
  const typed = typedIn(fields)
  const [kind = ""] = typed.form?.split(":") ?? []
  const take = FORMS.get(kind)
  if (!take) return gonePage()
  if (kind === "reply" && typed.then === "preview")
    return answerWithPage(request, await previewPage(reader, assignmentId, typed))
  // An upload without its file must not remove the scan.
  const sent = fields.get("file")
  const file = kind === "scan" ? (sent instanceof File ? sent : new File([], "")) : undefined
  const ofMerged = { numbers: groupIn(typed, "numbers"), alsoFor: groupIn(typed, "alsoFor") }
  return answerForm(request, await take(reader.unit, { ...typed, assignmentId, file, ...ofMerged }), {
    next: (done) => `${reader.home}/handling/${assignmentId}?said=${done}`,
    again: (refused) => unitPage(reader, assignmentId, null, { ...refused, typed }),
  })
})
