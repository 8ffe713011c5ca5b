import { notFound } from "next/navigation"
import { paperAddress } from "@/components/session/documents/paper-address"
import { ReportPanel } from "@/components/session/documents/report-panel"
import { FileLink } from "@/components/ui/file-link"
import { Link } from "@/components/ui/link"
import { Callout } from "@/components/ui/panel"
import { bookFor, registerWords } from "@/lib/day/attendance/queries/book"
import { reconciliationTables } from "@/lib/day/attendance/rules/papers"
import type { MeetingInEvent } from "@/lib/day/attendance/schema/inputs"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { attendanceTitle, RegisterHead } from "../../heads"

export const generateMetadata = attendanceTitle("reconcile")

export default async function ReconcilePage({ params }: { params: Promise<MeetingInEvent> }) {
  const actor = await requireActor()
  const input = await params
  const book = (await bookFor(actor, input, clock.now())) ?? notFound()
  const words = registerWords(await currentLocale())
  const files = Object.entries({ pdf: "PDF", xlsx: "Excel" }).map(([format, name]) => (
    <FileLink
      key={format}
      href={paperAddress(input.eventId, "attendance", { paper: "reconciliation", meeting: input.meetingId, format })}
    >
      {words.t("paper.reconciliation")} {name}
    </FileLink>
  ))
  const ids = new Map(book.lines.map(({ person }) => [person.name, person.id]))
  const toLog = (name: string | number) => (
    <Link
      href={`/events/${input.eventId}/attendance/${input.meetingId}?person=${ids.get(String(name))}`}
      className="inline-block min-h-6 font-medium text-blue"
    >
      {name}
    </Link>
  )
  const begun = book.lines.some(({ moves }) => moves.steps.length > 0)
  return (
    <>
      <RegisterHead actor={actor} access={book} here="reconcile" actions={begun ? files : null} />
      <div className="flex flex-col gap-4">
        {book.roll.endedAt === null ? <Callout>{words.t("reconcile.open")}</Callout> : null}
        {begun
          ? reconciliationTables(book.roll, book.lines, words).map((table) => (
              <ReportPanel key={table.title} table={table} first={toLog} />
            ))
          : null}
      </div>
    </>
  )
}
