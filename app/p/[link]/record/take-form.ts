import {
  askCorrectionInput,
  recordView,
  reportEntryInput,
  takeBackInput,
} from "@/lib/deputies/deputy-record/schema/inputs"
import { askCorrection, type LinkedDeputy, reportEntry, takeBack } from "@/lib/deputies/deputy-record/store/own"
import { listed } from "@/lib/kernel/listed"
import { messageOfData } from "@/lib/kernel/sentence"
import { clock } from "@/lib/platform/clock"
import { delegateForm } from "@/lib/platform/delegate-form"
import { ownWords } from "../words"
import { type RecordReader, recordPage } from "./record-page"

const report = delegateForm("delegate.report_entry", reportEntryInput, (deputy: LinkedDeputy, input) =>
  reportEntry(deputy, input, clock.now()),
)
const correct = delegateForm("delegate.ask_correction", askCorrectionInput, (deputy: LinkedDeputy, input) =>
  askCorrection(deputy, input, clock.now()),
)
const withdraw = delegateForm("delegate.take_back_entry", takeBackInput, takeBack)

export const RECORD_ROUTE_LIMITS = { writes: true, bytes: 64_000 } as const

/** Takes any form of the record's page. */
export async function takeRecordForm(reader: RecordReader, request: Request): Promise<Response> {
  // A browser counts a line break as one character, and sends two.
  const typed = Object.fromEntries(
    [...new URLSearchParams(await request.text())].map(([name, value]) => [name, value.replaceAll("\r\n", "\n")]),
  )
  const outcome = await ("takeBack" in typed ? withdraw : "text" in typed ? correct : report)(reader.deputy, typed)
  if (outcome.ok) {
    const { year = "" } = recordView.parse(Object.fromEntries(new URL(request.url).searchParams))
    return new Response(null, {
      status: 303,
      headers: { location: `${reader.home}/record?year=${year}&said=${outcome.value}` },
    })
  }
  const { locale, refusals } = await ownWords()
  const { code, fields, input, most } = outcome.refusal
  const values = Object.fromEntries(
    Object.entries(outcome.refusal).map(([name, value]) => [
      name,
      Array.isArray(value) ? listed(value, locale) : String(value),
    ]),
  )
  const sentence = messageOfData(refusals, code === "bad_input" && most ? "input_too_large" : code, values)
  return recordPage(reader, request, { sentence, typed, wrong: Array.isArray(fields) ? fields : [String(input)] })
}
