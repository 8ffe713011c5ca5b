import { gonePage } from "@/app/_link/document"
import { linkPage } from "@/app/_link/frame"
import { ownWords, resultIn } from "@/app/_link/words"
import { PostForm } from "@/components/session/itinerary/post-form"
import { optionsFor } from "@/components/ui/field-group"
import { Choice, Send } from "@/components/ui/link-fields"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { ownChannels } from "@/lib/core/channels/queries"
import { chooseChannels } from "@/lib/core/channels/store"
import { accept } from "@/lib/kernel/outcome"
import { wordsFor } from "@/lib/platform/messages"
import { route } from "@/lib/platform/route"
import type { LinkContext } from "../context"

/** By which channels somebody wants to be told, and in which order. */
export const GET = route({}, async (request: Request, { params }: LinkContext) => {
  const { link } = await params
  const delegate = await delegateByToken(link, "channels")
  if (!delegate) return gonePage()
  const words = await ownWords()
  const t = wordsFor(words.locale, "channels")
  const { offered, route: own } = await ownChannels(delegate)
  return linkPage(
    { home: `/p/${link}`, title: t("own"), ...resultIn(new URL(request.url).searchParams, words) },
    <>
      <p className="m-0 text-ink-2">{t(offered.length > 0 ? "ownLead" : "noneOffered")}</p>
      {offered.length > 0 ? (
        <PostForm link={link} name="channels" fields={{}}>
          {offered.map((kind, at) => (
            <Choice key={kind} optional name={`${at}`} label={t("choice", { number: at + 1 })} value={own[at] ?? ""}>
              <option value="">{t("unused")}</option>
              {optionsFor(offered, (channel) => t(`kinds.${channel}`))}
            </Choice>
          ))}
          <Send>{t("save")}</Send>
        </PostForm>
      ) : null}
    </>,
  )
})

/** The button of a mail program that ends mails (RFC 8058). */
export const POST = route({ writes: true, bytes: 1000 }, async (_: Request, { params }: LinkContext) => {
  const delegate = await delegateByToken((await params).link, "channels", "write")
  if (!delegate) return gonePage()
  const { route: own } = await ownChannels(delegate)
  const done = own.includes("mail")
    ? await chooseChannels(delegate, {
        eventId: delegate.eventId,
        participationIds: [],
        channels: own.filter((kind) => kind !== "mail"),
      })
    : accept(null)
  return new Response(null, { status: done.ok ? 200 : 409 })
})
