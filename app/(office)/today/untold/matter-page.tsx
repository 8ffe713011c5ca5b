import { getTranslations } from "next-intl/server"
import type { ReactNode } from "react"
import { noLinksNote } from "@/app/(office)/no-links-note"
import { LinkButton } from "@/components/ui/button"
import { TextField } from "@/components/ui/field"
import { PageFilters } from "@/components/ui/list/filters"
import { PageHead } from "@/components/ui/page-head"
import { Panel } from "@/components/ui/panel"
import type { Actor } from "@/lib/kernel/actor"
import { loadWaitingBeside } from "@/lib/workflows/by-hand/queries/list"
import { loadInvitedUnits } from "@/lib/workflows/by-hand/queries/texts"
import { loadTicks } from "@/lib/workflows/by-hand/queries/ticks"
import { isKnown, isLapsed, isWaiting, peopleIn } from "@/lib/workflows/by-hand/rules/lines"
import type { Matter } from "@/lib/workflows/by-hand/schema"
import { SchedulePictures } from "../../events/[eventId]/print/schedule-pictures"
import { Colleagues } from "./colleagues"
import { MatterDesk } from "./matter-desk"
import { matching, SHOWN_PEOPLE, titleOf, UndoGroup } from "./parts"
import { PeopleList, RecordRow } from "./people"
import { UnitDetails } from "./unit-details"

type Props = { actor: Actor; matter: Matter; search: string; isUnfolded: boolean; now: Date }

/** One round: what still waits, and the record. */
export async function MatterPage({ actor, matter, search, isUnfolded, now }: Props): Promise<ReactNode> {
  const [t, waiting, ticks] = await Promise.all([
    getTranslations("byHand"),
    loadWaitingBeside(actor, matter, now),
    loadTicks(matter),
  ])
  const { rest, eventId } = matter
  const { open } = waiting
  const record = matching(rest, search).sort((a, b) => Number(b.knownAt) - Number(a.knownAt))
  const known = peopleIn(rest.filter(isKnown))
  const isReplaced = open.length === 0 && rest.some(isWaiting)
  return (
    <>
      <PageHead
        title={isReplaced ? t("newer") : t("left", { count: peopleIn(open), lapsed: peopleIn(rest.filter(isLapsed)) })}
        lead={`${titleOf(matter)} · ${t("ofAll", { count: peopleIn([...matter.open, ...rest]), known })}`}
        actions={
          <>
            <UndoGroup matter={matter} ticks={ticks} />
            <LinkButton tone={isReplaced ? "primary" : "plain"} href="/today/untold">
              {t("back")}
            </LinkButton>
          </>
        }
      />
      <div className="flex flex-col gap-4">
        {open.length + rest.length > SHOWN_PEOPLE ? (
          <PageFilters>
            <TextField name="search" type="search" label={t("search")} defaultValue={search} />
          </PageFilters>
        ) : null}
        {open.length > 0 ? (
          <>
            <MatterDesk
              actor={actor}
              matter={waiting}
              now={now}
              page={{ search, isUnfolded: isUnfolded || search !== "" }}
            >
              {await noLinksNote()}
            </MatterDesk>
            <Colleagues actor={actor} eventId={eventId} />
          </>
        ) : null}
        <UnitDetails round={matter.round} units={await loadInvitedUnits(matter)} />
        {(open[0] ?? rest[0])?.subject === "plan" ? (
          <SchedulePictures actor={actor} eventId={eventId} withSlips />
        ) : null}
        {record.length > 0 ? (
          <Panel title={t("record")}>
            <PeopleList count={record.length}>
              {record.slice(0, SHOWN_PEOPLE).map((message) => (
                <RecordRow key={message.key} message={message} />
              ))}
            </PeopleList>
          </Panel>
        ) : null}
      </div>
    </>
  )
}
