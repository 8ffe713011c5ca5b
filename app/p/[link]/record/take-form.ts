import { answerForm, typedIn } from "@/app/_link/answer-form"
import {
  askCorrectionInput,
  recordView,
  reportEntryInput,
  takeBackInput,
} from "@/lib/deputies/deputy-record/schema/inputs"
import { askCorrection, type LinkedDeputy, reportEntry, takeBack } from "@/lib/deputies/deputy-record/store/own"
import { clock } from "@/lib/platform/clock"
import { delegateForm } from "@/lib/platform/delegate-form"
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
  const typed = typedIn(new URLSearchParams(await request.text()))
  const outcome = await ("takeBack" in typed ? withdraw : "text" in typed ? correct : report)(reader.deputy, typed)
  const { year = "" } = recordView.parse(Object.fromEntries(new URL(request.url).searchParams))
  return answerForm(request, outcome, {
    next: (done) => `${reader.home}/record?year=${year}&said=${done}`,
    again: (refused) => recordPage(reader, request, { ...refused, typed }),
  })
}
