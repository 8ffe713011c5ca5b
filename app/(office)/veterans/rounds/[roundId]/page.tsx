import { notFound } from "next/navigation"
import { getTranslations } from "next-intl/server"
import { FormDialog } from "@/components/ui/action-form"
import { CheckField } from "@/components/ui/field"
import { FieldGroup } from "@/components/ui/field-group"
import { FileLink } from "@/components/ui/file-link"
import { KeepFresh } from "@/components/ui/keep-fresh"
import { PageHead } from "@/components/ui/page-head"
import { Panel } from "@/components/ui/panel"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { roundPage } from "@/lib/veterans/queries/pages"
import { countWords } from "@/lib/veterans/rules/calls"
import { daysWords } from "@/lib/veterans/rules/day-words"
import { isOnRoll } from "@/lib/veterans/rules/roll"
import { StepButtons } from "../../../history/step-buttons"
import { PaperLinks } from "../../_components/parts"
import { DeleteRoundDialog, RoundDialog } from "../../_components/round-dialog"
import { WishTable } from "../../_components/wish-table"
import { closeRoundAction, pickRoundPeopleAction, reopenRoundAction, shareOutRoundAction } from "../../actions"
import { Counts } from "./counts"
import { RoundNotes } from "./notes"
import type { ShownRound } from "./shown"
import { StopTables } from "./stop-tables"
import { TeamsPanel } from "./teams-panel"

export async function generateMetadata() {
  return { title: (await getTranslations("veterans"))("parts.rounds") }
}

/** The buttons that plan an open round. */
async function Planning({ shown: { facts, lines } }: ShownRound) {
  const t = await getTranslations("veterans")
  const { round, veterans, today } = facts
  const roundId = round.id
  const isPicked = new Set(lines.map(({ veteran }) => veteran.personId))
  return (
    <>
      {round.scope === "picked" ? (
        <FormDialog
          wide
          label={t("round.pick")}
          submit={t("save")}
          done={t("saved")}
          action={pickRoundPeopleAction}
          fixed={{ roundId }}
        >
          <FieldGroup least={220}>
            {veterans
              .filter((veteran) => isOnRoll(veteran, today))
              .map(({ personId, name, address }) => {
                const hasNamesake = veterans.some((other) => other.name === name && other.personId !== personId)
                const label = hasNamesake ? `${name} · ${address}` : name
                return (
                  <CheckField
                    key={personId}
                    name="personIds[]"
                    value={personId}
                    label={label}
                    defaultChecked={isPicked.has(personId)}
                  />
                )
              })}
          </FieldGroup>
        </FormDialog>
      ) : null}
      <FormDialog
        tone="primary"
        label={t("plan.shareOut")}
        lead={t("plan.lead", { checkUp: String(round.kind === "checkUp") })}
        submit={t("plan.start")}
        done={t("plan.done")}
        action={shareOutRoundAction}
        fixed={{ roundId }}
      >
        {lines.some(({ state, why }) => state === "arranged" || why === "noCar") ? (
          <CheckField name="anew" label={t("plan.anew")} />
        ) : null}
      </FormDialog>
    </>
  )
}

export default async function RoundPage({ params }: { params: Promise<{ roundId: string }> }) {
  const actor = await requireActor()
  const { roundId } = await params
  const shown = (await roundPage(actor, roundId, clock.now())) ?? notFound()
  const t = await getTranslations("veterans")
  const { round, today } = shown.facts
  const isCheckUpDay = shown.lines.some(({ way, stop }) => way && stop.day === today)
  const lead = [
    t(`kinds.${round.kind}`),
    daysWords(round),
    round.destination,
    round.kind !== "checkUp" && countWords(round, shown.lines, t),
    t(`repeats.${round.repeat}`),
    shown.next && t("round.next", { days: daysWords(shown.next) }),
    round.closed && t("round.isClosed"),
  ]
  const actions = round.closed ? (
    <FormDialog
      label={t("round.reopen")}
      lead={t("round.reopenLead")}
      submit={t("round.reopen")}
      action={reopenRoundAction}
      fixed={{ roundId }}
    />
  ) : (
    <>
      <RoundDialog round={round} places={shown.places} />
      <FormDialog
        label={t("round.close")}
        lead={t("round.closeLead")}
        submit={t("round.close")}
        action={closeRoundAction}
        fixed={{ roundId }}
      />
      <Planning shown={shown} />
    </>
  )
  return (
    <>
      <PageHead
        serif
        title={round.title}
        lead={lead.filter(Boolean).join(" · ")}
        actions={
          <>
            <StepButtons area="veterans" />
            {actions}
          </>
        }
      />
      <div className="flex flex-col gap-4">
        {round.closed ? null : <KeepFresh seconds={isCheckUpDay ? 15 : 60} />}
        <Counts shown={shown} />
        <RoundNotes shown={shown} />
        <TeamsPanel shown={shown} actor={actor} />
        <div className="flex flex-wrap gap-2">
          {shown.lines.some(({ number }) => number > 0) ? (
            <FileLink href={`/veterans/paper?paper=routes&round=${roundId}`}>{t("paper.printRoutes")}</FileLink>
          ) : null}
          <PaperLinks search={`paper=round&round=${roundId}`} />
        </div>
        <StopTables shown={shown} />
        {shown.wishes.length > 0 ? (
          <Panel title={t("parts.wishes")}>
            <WishTable wishes={shown.wishes} today={today} />
          </Panel>
        ) : null}
        <div>{round.closed ? null : <DeleteRoundDialog roundId={roundId} />}</div>
      </div>
    </>
  )
}
