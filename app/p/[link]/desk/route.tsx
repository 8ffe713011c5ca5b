import type { ReactNode } from "react"
import { answerForm, type RefusedForm, typedIn } from "@/app/_link/answer-form"
import { checkedRoute } from "@/app/_link/checked-route"
import { gonePage } from "@/app/_link/document"
import { linkPage } from "@/app/_link/frame"
import { CARD } from "@/app/_link/parts"
import { Badge } from "@/components/ui/badge"
import { CONTROL, Hidden, Send } from "@/components/ui/link-fields"
import { LinkForm } from "@/components/ui/link-form"
import { delegateByToken } from "@/lib/core/accounts/store/delegates"
import { NAME_LIMIT } from "@/lib/core/people/schema/fields"
import { deskForHelper } from "@/lib/day/attendance/queries/desk"
import { loadWalkInOffer } from "@/lib/day/attendance/queries/walk-in"
import { findAtDesk, staysAway } from "@/lib/day/attendance/rules/desk"
import { type DeskLine, helperCheckInInput } from "@/lib/day/attendance/schema/desk"
import { checkInAsHelper } from "@/lib/day/attendance/store/desk"
import { clockLabel } from "@/lib/kernel/clock-label"
import type { Locale } from "@/lib/kernel/locale"
import { refuse } from "@/lib/kernel/outcome"
import { clock } from "@/lib/platform/clock"
import { currentLocale } from "@/lib/platform/i18n"
import { wordsFor } from "@/lib/platform/messages"
import { route } from "@/lib/platform/route"
import { DESK_MARGIN_MINUTES } from "@/lib/session/shifts/schema"
import { editPlan } from "@/lib/workflows/editing/store/edit-plan"
import { addWalkInAsHelper } from "@/lib/workflows/registration/store/walk-in"
import type { LinkContext } from "../context"
import { readWalkIn, WalkInForm } from "./walk-in-form"

const SHOWN = 10

function Match({ line, action, locale }: { line: DeskLine; action: string; locale: Locale }): ReactNode {
  const t = wordsFor(locale, "attendance")
  const { id, name, unit, days, sessions, unexpected, cameAt, isAtDesk } = line
  const mayCheckIn = cameAt === "" && !staysAway(unexpected)
  return (
    <section className={CARD}>
      <h2 className="m-0 font-semibold text-[1em]">
        {name} {unexpected ? <Badge tone="amber">{t(`desk.unexpected.${unexpected}`)}</Badge> : null}{" "}
        {cameAt ? <Badge tone="pine">{t("desk.cameAt", { time: clockLabel(cameAt, locale) })}</Badge> : null}
      </h2>
      <p className="m-0 text-[0.9em] text-ink-2">{[unit, days].filter(Boolean).join(" · ")}</p>
      <p className="mt-0 mb-2 whitespace-pre-line">{sessions.join("\n")}</p>
      {mayCheckIn || isAtDesk ? (
        <LinkForm name={`desk-${id}`} action={action}>
          <Hidden values={{ id, isHere: String(mayCheckIn) }} />
          <Send isPlain={isAtDesk}>{t(isAtDesk ? "desk.takeBack" : "desk.checkIn")}</Send>
        </LinkForm>
      ) : null}
    </section>
  )
}

/** The page names only those whom a search finds, never the whole list. */
async function deskPage(link: string, request: Request, refused?: string, walkIn?: RefusedForm): Promise<Response> {
  const helper = await delegateByToken(link, "desk")
  if (!helper) return gonePage()
  const locale = await currentLocale()
  const t = wordsFor(locale, "attendance")
  const frame = { home: `/p/${link}`, title: t("desk.title"), refused }
  const desk = await deskForHelper(helper, clock.now(), locale)
  if (!desk) return linkPage(frame, <p className="m-0">{t("desk.link.closed", { minutes: DESK_MARGIN_MINUTES })}</p>)
  const query = (new URL(request.url).searchParams.get("q") ?? "").slice(0, NAME_LIMIT).trim()
  const found = query === "" ? [] : findAtDesk(desk.lines, query)
  const path = `/p/${link}/desk`
  return linkPage(
    frame,
    <>
      <form action={path} className="flex flex-col gap-2">
        <label>
          {t("desk.search")}
          <input
            type="search"
            name="q"
            required
            // biome-ignore lint/a11y/noAutofocus: a hand scanner types into the focused box
            autoFocus
            autoComplete="off"
            maxLength={NAME_LIMIT}
            className={CONTROL}
          />
        </label>
        <Send isPlain>{t("desk.link.find")}</Send>
      </form>
      {found.slice(0, SHOWN).map((line) => (
        <Match key={line.id} {...{ line, locale }} action={`${path}?${new URLSearchParams({ q: query })}`} />
      ))}
      {query !== "" && found.length === 0 ? <p className="m-0 font-semibold">{t("desk.link.nobody")}</p> : null}
      {found.length > SHOWN ? <p className="m-0">{t("desk.more", { shown: SHOWN, count: found.length })}</p> : null}
      <WalkInForm offer={await loadWalkInOffer(desk, locale)} action={path} locale={locale} refused={walkIn} />
      <p className="m-0 text-[0.9em] text-ink-2">{t("desk.link.others")}</p>
    </>,
  )
}

/** The front desk of a helper whose shift opens it. */
export const GET = route({}, async (request: Request, { params }: LinkContext) =>
  deskPage((await params).link, request),
)

export const POST = checkedRoute(
  "/desk",
  { writes: true, bytes: 8000 },
  async (request: Request, { params }: LinkContext, arrived) => {
    const { link } = await params
    const helper = await delegateByToken(link, "desk", "write")
    if (!helper) return gonePage()
    const typed = typedIn(new URLSearchParams(await request.text()))
    if ("name" in typed) {
      const walkIn = readWalkIn(typed)
      const added = walkIn.ok ? await editPlan(addWalkInAsHelper)(helper, walkIn.value, arrived) : walkIn
      return answerForm(request, added, {
        next: ({ name }) => `/p/${link}/desk?${new URLSearchParams({ q: name })}`,
        again: (refused) => deskPage(link, request, refused.words, { ...refused, typed }),
      })
    }
    const input = helperCheckInInput.safeParse(typed)
    const outcome = input.success
      ? await editPlan(checkInAsHelper)(helper, input.data, arrived)
      : refuse({ code: "bad_input" })
    return answerForm(request, outcome, {
      next: () => `/p/${link}/desk${new URL(request.url).search}`,
      again: ({ words }) => deskPage(link, request, words),
    })
  },
)
