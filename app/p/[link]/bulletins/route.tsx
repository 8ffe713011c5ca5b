import { checkedRoute } from "@/app/_link/checked-route"
import { crashPage, gonePage } from "@/app/_link/document"
import { linkPage } from "@/app/_link/frame"
import { ownWords, resultIn } from "@/app/_link/words"
import { EmptyState } from "@/components/ui/panel"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { calendarDay } from "@/lib/core/events/schema"
import { ownBulletins } from "@/lib/follow-up/minutes/queries/bulletins"
import { nearestDay } from "@/lib/follow-up/minutes/rules/bulletin"
import { dayOf } from "@/lib/kernel/zoned"
import { clock } from "@/lib/platform/clock"
import { wordsFor } from "@/lib/platform/messages"
import { route } from "@/lib/platform/route"
import type { LinkContext } from "../context"
import { takeForm } from "../forms/take-form"
import { HeadPart, RecorderPart } from "./parts"

async function bulletinsPage(link: string, search: URLSearchParams): Promise<Response> {
  const delegate = await delegateByToken(link, "bulletins")
  const own = delegate && (await ownBulletins(delegate))
  if (!own) return gonePage()
  const { pageData, recorded, headed } = own
  const words = await ownWords()
  const t = wordsFor(words.locale, "minutes")
  const common = { link, words, pageData }
  const openDay =
    pageData.days.find((day) => day === search.get("day")) ??
    nearestDay(pageData.days, dayOf(clock.now(), pageData.event.zone))
  return linkPage(
    { home: `/p/${link}`, title: t("bulletins.title"), ...resultIn(search, words) },
    <>
      {recorded.length + headed.length === 0 ? <EmptyState title={t("bulletins.noPart")} /> : null}
      {headed.map((delegation) => (
        <HeadPart key={delegation.id} {...common} delegation={delegation} />
      ))}
      {recorded.map((delegation) => (
        <RecorderPart key={delegation.id} {...common} delegation={delegation} openDay={openDay} />
      ))}
    </>,
  )
}

/** The bulletins that the holder of the link writes or confirms. */
export const GET = route({}, async (request: Request, { params }: LinkContext) =>
  bulletinsPage((await params).link, new URL(request.url).searchParams).catch(crashPage),
)

/** Twice the longest bulletin in Chinese, percent-encoded, so that one that is too long is refused in words (bytes). */
const LARGEST = 160_000

/** Takes a bulletin, and leads back to its `day`. */
export const POST = checkedRoute(
  "/bulletins",
  { writes: true, bytes: LARGEST },
  async (request: Request, { params }: LinkContext) => {
    const day = calendarDay.safeParse(new URL(request.url).searchParams.get("day")).data ?? ""
    const fields = async (): Promise<unknown> => Object.fromEntries(new URLSearchParams(await request.text()))
    return takeForm(request, { ...(await params), form: "write-bulletin", page: `/bulletins?day=${day}&` }, fields)
  },
)
