import { notFound } from "next/navigation"
import { getLocale, getTranslations } from "next-intl/server"
import { PersonPicker } from "@/components/core/directory/person-picker"
import { HowCounted } from "@/components/core/office/how-counted"
import { FormDialog } from "@/components/ui/action-form"
import { LinkButton } from "@/components/ui/button"
import { FactList } from "@/components/ui/fact-list"
import { PageHead } from "@/components/ui/page-head"
import { Panel } from "@/components/ui/panel"
import { type HandlingPage, handlingPage } from "@/lib/deputies/replies/queries/pages"
import { handlingFacts } from "@/lib/deputies/replies/rules/shown"
import { owesReply, possibleRequests, stateOf, waitingRequest } from "@/lib/deputies/replies/rules/state"
import { itemText, requestLines } from "@/lib/deputies/replies/rules/words"
import type { Handling } from "@/lib/deputies/replies/schema/handling"
import { itemPath } from "@/lib/follow-up/follow-up/schema/item"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { unitAddress } from "../../../directory/_components/frame"
import { Aside, HandlingTable, StateBadges } from "../_components/parts"
import { ReplyDialog } from "../_components/reply-dialogs"
import { removeHandlingRequestAction, setKeyLeaderAction } from "../actions"
import { Removal, ReplyPanel } from "./reply-panel"
import { DecisionDialogs, RequestDialog } from "./request-dialogs"

export async function generateMetadata() {
  return { title: (await getTranslations("replies"))("pages.handling") }
}

async function KeyDialog({ handling: { id, item } }: { handling: Handling }) {
  const t = await getTranslations("replies")
  const given = item.key?.leaderId ? [{ personId: item.key.leaderId, name: item.key.name, unit: "", post: "" }] : []
  return (
    <FormDialog
      label={t(item.key ? "key.change" : "key.set")}
      lead={t("key.lead")}
      submit={t("save")}
      done={t("saved")}
      action={setKeyLeaderAction}
      fixed={{ assignmentId: id }}
    >
      <PersonPicker single name="leaderIds" label={t("key.leader")} given={given} />
    </FormDialog>
  )
}

async function Requests({ handling, units }: Pick<HandlingPage, "handling" | "units">) {
  if (handling.requests.length === 0) return null
  const t = await getTranslations("replies")
  const assignmentId = handling.id
  const canChange = handling.endedOn === "" && handling.replies.length === 0
  return (
    <Panel title={t("request.title")}>
      {handling.requests.map((request) => {
        const [head, ...rest] = requestLines(request, t)
        return (
          <div key={request.id} className="flex flex-wrap items-start gap-2 px-4 py-3">
            <div className="min-w-0 flex-1 basis-60">
              <span className="font-medium">{head}</span>
              <Aside>{rest.join("\n")}</Aside>
            </div>
            {request === waitingRequest(handling) ? (
              <DecisionDialogs assignmentId={assignmentId} request={request} units={units} />
            ) : null}
            {canChange ? (
              <Removal
                label={t("request.remove")}
                action={removeHandlingRequestAction}
                row={{ assignmentId, rowId: request.id }}
              />
            ) : null}
          </div>
        )
      })}
    </Panel>
  )
}

export default async function HandlingOfUnitPage({ params }: { params: Promise<{ assignmentId: string }> }) {
  const actor = await requireActor()
  const found = await handlingPage(actor, (await params).assignmentId, clock.now())
  if (!found) notFound()
  const { handling, others, units, today, classes } = found
  const { id, item, part, unitName, followUpId } = handling
  const t = await getTranslations("replies")
  const words = { t, classes, locale: await getLocale() }
  const state = stateOf(handling)
  const takesReply = state === "handling" || state === "again" || state === "moot"
  const actions = (
    <>
      <LinkButton href={`/suggestions/handling?year=${item.year}`}>{t("list.back")}</LinkButton>
      <LinkButton href={`/suggestions/items/${item.id}`}>{t("original")}</LinkButton>
      {followUpId ? <LinkButton href={itemPath(followUpId)}>{t("follow.item")}</LinkButton> : null}
      {state === "ended" ? null : <KeyDialog handling={handling} />}
    </>
  )
  return (
    <>
      <PageHead title={itemText(item, t)} lead={item.intakeTitle} actions={actions} />
      <div className="flex max-w-5xl flex-col gap-4">
        <Panel padded title={unitName} aside={<StateBadges handling={handling} today={today} />}>
          <FactList rows={handlingFacts(handling, words)} />
          {owesReply(handling) ? <HowCounted className="mt-1" steps={handling.steps} /> : null}
          <p className="mt-3 mb-0 text-ink-2">{t(`next.${state}`)}</p>
          <div className="mt-3 flex flex-wrap gap-2 empty:hidden">
            {takesReply ? <ReplyDialog handling={{ id, part, unitName }} classes={classes} today={today} /> : null}
            {possibleRequests(handling).map((kind) => (
              <RequestDialog key={kind} assignmentId={id} kind={kind} />
            ))}
            {owesReply(handling) ? (
              <LinkButton tone="quiet" href={unitAddress(unitName)}>
                {t("unitLink")}
              </LinkButton>
            ) : null}
          </div>
        </Panel>
        <Requests handling={handling} units={units} />
        {handling.replies.map((reply) => (
          <ReplyPanel key={reply.id} handling={handling} reply={reply} today={today} classes={classes} />
        ))}
        {others.length > 0 ? (
          <Panel title={t("otherUnits")}>
            <HandlingTable ofOneItem rows={others} today={today} />
          </Panel>
        ) : null}
      </div>
    </>
  )
}
