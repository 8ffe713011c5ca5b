import QRCode from "qrcode"
import type { ReactNode } from "react"
import { crashPage, gonePage } from "@/app/_link/document"
import { linkPage } from "@/app/_link/frame"
import { ownWords, resultIn } from "@/app/_link/words"
import { PostForm } from "@/components/session/itinerary/post-form"
import { Line, Send } from "@/components/ui/link-fields"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { ownAttendance } from "@/lib/day/absence-rules/queries/records"
import { recordTally } from "@/lib/day/absence-rules/rules/statistics"
import { ownCheckIn } from "@/lib/day/attendance/queries/own"
import { entryTime, standingText } from "@/lib/day/attendance/rules/words"
import { shortDay } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"
import { route } from "@/lib/platform/route"
import { ownPart } from "@/lib/session/itineraries/queries/own"

const Part = ({ title, children }: { title: string; children: ReactNode }) => (
  <section className="border-line-2 border-t pt-3">
    <h2 className="m-0 mb-1 font-semibold text-[1em]">{title}</h2>
    {children}
  </section>
)
const Entry = ({ what, standing }: { what: string; standing: string }) => (
  <p className="m-0 flex justify-between gap-3 py-0.5">
    {what} <strong className="shrink-0">{standing}</strong>
  </p>
)

async function checkInPage(link: string, search: URLSearchParams): Promise<Response> {
  const delegate = await delegateByToken(link, "checkIn")
  const part = delegate && (await ownPart(delegate))
  if (!delegate || !part) return gonePage()
  const words = await ownWords()
  const { t, locale } = words
  const { zone } = part.event
  const now = clock.now()
  const [{ code, today }, year] = await Promise.all([
    ownCheckIn(delegate, part, now),
    ownAttendance(delegate, zone, now),
  ])
  const picture = await QRCode.toString(code, { type: "svg", margin: 3 })
  return linkPage(
    { home: `/p/${link}`, title: t("checkIn.title"), ...resultIn(search, words) },
    <>
      <p className="kept-copy m-0 border-amber border-y bg-amber-soft px-4 py-[0.6em]">{t("checkIn.kept")}</p>
      <div className="text-center">
        <h2 className="m-0 font-bold text-[2em]">{part.name}</h2>
        <p className="m-0">{part.groupName}</p>
        {/* biome-ignore lint/performance/noImgElement: the page is written without the framework */}
        <img
          src={`data:image/svg+xml,${encodeURIComponent(picture)}`}
          alt={t("checkIn.title")}
          className="mx-auto w-full max-w-sm"
        />
        <p className="m-0 font-bold text-[1.2em] tracking-widest">{code}</p>
        <p className="m-0 text-[0.9em] text-ink-2">{t("checkIn.hint")}</p>
      </div>
      <Part title={t("checkIn.today")}>
        {today.map((line) => (
          <Entry
            key={line.meetingId}
            what={line.title}
            standing={`${entryTime(line.arrived, zone, locale)} ${standingText(line, wordsFor(locale, "register"))}`}
          />
        ))}
        {today.length === 0 ? t("checkIn.nothingToday") : null}
      </Part>
      <Part title={t("checkIn.self")}>
        <PostForm link={link} name="check-in" fields={{}}>
          <Line name="code" label={t("checkIn.doorCode")} value="" required max={10} digits />
          <Send>{t("checkIn.send")}</Send>
        </PostForm>
      </Part>
      <Part title={t("checkIn.year")}>
        <p className="m-0 text-ink-2">{t("checkIn.sum", recordTally(year))}</p>
        {year.map(({ date, meeting, standing }) => (
          <Entry
            key={`${date} ${meeting}`}
            what={`${shortDay(new Date(date), "UTC", locale)} ${meeting}`}
            standing={wordsFor(locale, "absenceRules")(`standing.${standing}`)}
          />
        ))}
      </Part>
    </>,
  )
}

/** A delegate's code for the door, and their own attendance. */
export const GET = route({}, async (request: Request, { params }: { params: Promise<{ link: string }> }) =>
  checkInPage((await params).link, new URL(request.url).searchParams).catch(crashPage),
)
