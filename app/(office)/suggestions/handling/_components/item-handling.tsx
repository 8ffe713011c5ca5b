import { getLocale, getTranslations } from "next-intl/server"
import { PersonPicker } from "@/components/core/directory/person-picker"
import { HowCounted } from "@/components/core/office/how-counted"
import { FormDialog } from "@/components/ui/action-form"
import { LinkButton } from "@/components/ui/button"
import { FactList } from "@/components/ui/fact-list"
import { Panel } from "@/components/ui/panel"
import { type DeskPart, type ItemParts, itemParts } from "@/lib/deputies/replies/queries/pages"
import { copiesOfRequest } from "@/lib/deputies/replies/rules/merged"
import { handlingFacts } from "@/lib/deputies/replies/rules/shown"
import {
  isReplying,
  owesReply,
  possibleRequests,
  stateOf,
  takesReply,
  waitingRequest,
} from "@/lib/deputies/replies/rules/state"
import { mergedText, requestLines } from "@/lib/deputies/replies/rules/words"
import type { Handling } from "@/lib/deputies/replies/schema/handling"
import type { DeskChoices } from "@/lib/deputies/suggestions/queries/pages"
import type { UserActor } from "@/lib/kernel/actor"
import { clock } from "@/lib/platform/clock"
import { unitAddress } from "../../../directory/_components/frame"
import { NoLiaison } from "../../_components/no-liaison"
import { removeHandlingRequestAction, setKeyLeaderAction } from "../actions"
import { Aside, StateBadges } from "./parts"
import { ReplyDialog } from "./reply-dialogs"
import { Removal, ReplyPanel, replyTarget } from "./reply-panel"
import { DecisionDialogs, RequestDialog } from "./request-dialogs"
import { ChaseButtons, ClosingButtons, PartHistory } from "./supervision"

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

async function Requests({ part: { handling, merged }, units }: { part: DeskPart; units: ItemParts["units"] }) {
  if (handling.requests.length === 0) return null
  const t = await getTranslations("replies")
  const words = { t, locale: await getLocale() }
  const assignmentId = handling.id
  const canChange = handling.endedOn === "" && handling.replies.length === 0
  return (
    <Panel title={t("request.title")}>
      {handling.requests.map((request) => {
        const [head, ...rest] = requestLines(request, t)
        const sharing = copiesOfRequest(request, merged).map((other) => other.handling)
        return (
          <div key={request.id} className="flex flex-wrap items-start gap-2 px-4 py-3">
            <div className="min-w-0 flex-1 basis-60">
              <span className="font-medium">{head}</span>
              <Aside>{[...rest, mergedText("request", sharing, words)].filter(Boolean).join("\n")}</Aside>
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

type PartProps = { part: DeskPart; page: ItemParts; choices: DeskChoices }

async function Part({ part, page: { parts, units, today, classes }, choices }: PartProps) {
  const { handling, followed } = part
  const { id, unitName, followUpId } = handling
  const t = await getTranslations("replies")
  const words = { t, classes, locale: await getLocale() }
  const state = stateOf(handling)
  const isFirst = part === parts[0]
  const supervisor = followed.at(-1)?.supervisor
  const facts = handlingFacts(handling, words, { ofUnitOnly: !isFirst })
  return (
    <section id={id} aria-label={unitName} className="flex scroll-mt-16 flex-col gap-2">
      <Panel padded title={unitName} aside={<StateBadges handling={handling} today={today} />}>
        <FactList rows={supervisor ? [...facts, [t("supervise.supervisor"), supervisor]] : facts} />
        {owesReply(handling) ? <HowCounted className="mt-1" steps={handling.steps} /> : null}
        <p className="mt-3 mb-0 text-ink-2">{t(`next.${state}`)}</p>
        {owesReply(handling) && !part.hasLiaison ? <NoLiaison className="mt-3" units={[unitName]} /> : null}
        <div className="mt-3 flex flex-wrap gap-2 empty:hidden">
          {takesReply(handling) ? <ReplyDialog {...replyTarget(part, t)} classes={classes} today={today} /> : null}
          {possibleRequests(handling).map((kind) => (
            <RequestDialog key={kind} assignmentId={id} kind={kind} />
          ))}
          <ChaseButtons part={part} followUpId={followUpId} />
          <ClosingButtons part={part} choices={choices} />
          {isFirst && isReplying(handling) ? <KeyDialog handling={handling} /> : null}
          {owesReply(handling) ? (
            <LinkButton tone="quiet" href={unitAddress(unitName)}>
              {t("unitLink")}
            </LinkButton>
          ) : null}
        </div>
        <PartHistory part={part} today={today} />
      </Panel>
      <Requests part={part} units={units} />
      {handling.replies.map((reply) => (
        <ReplyPanel key={reply.id} part={part} reply={reply} today={today} classes={classes} />
      ))}
    </section>
  )
}

/** On an item's page: each unit's part, from the hand-over to the promise kept. */
export async function ItemHandling({
  actor,
  itemId,
  choices,
}: {
  actor: UserActor
  itemId: string
  choices: DeskChoices
}) {
  const page = await itemParts(actor, itemId, clock.now())
  return page?.parts.map((part) => <Part key={part.handling.id} part={part} page={page} choices={choices} />)
}
