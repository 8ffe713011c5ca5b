import { getTranslations } from "next-intl/server"
import { Badge } from "@/components/ui/badge"
import { FileLink } from "@/components/ui/file-link"
import { List } from "@/components/ui/list/list"
import { PageHead } from "@/components/ui/page-head"
import { EmptyState, Panel } from "@/components/ui/panel"
import { requireActor } from "@/lib/platform/auth"
import { clock } from "@/lib/platform/clock"
import { roundsPage } from "@/lib/veterans/queries/pages"
import { daysWords } from "@/lib/veterans/rules/day-words"
import { stateWords } from "@/lib/veterans/rules/words"
import { STOP_STATES } from "@/lib/veterans/schema/round"
import { rollView } from "@/lib/veterans/schema/veteran"
import { NameLink, type SearchParams } from "../../directory/_components/frame"
import { StepButtons } from "../../history/step-buttons"
import { NoRoll } from "../_components/no-roll"
import { Aside } from "../_components/parts"
import { RoundDialog } from "../_components/round-dialog"

export async function generateMetadata() {
  return { title: (await getTranslations("veterans"))("parts.rounds") }
}

export default async function RoundsPage({ searchParams }: { searchParams: SearchParams }) {
  const actor = await requireActor()
  const { page } = rollView.parse(await searchParams)
  const list = await roundsPage(actor, clock.now())
  if (!list) return <NoRoll actor={actor} />
  const t = await getTranslations("veterans")
  const rows = list.rows.map(({ round, tally }) => ({
    key: round.id,
    values: [undefined, round.fromDay],
    cells: [
      <div key="title">
        <NameLink href={`/veterans/rounds/${round.id}`}>{round.title}</NameLink>
        <Aside>{`${t(`kinds.${round.kind}`)} · ${t(`repeats.${round.repeat}`)}`}</Aside>
      </div>,
      daysWords(round),
      <Badge key="state" mark tone={round.closed ? "pine" : tally.missing > 0 ? "amber" : "blue"}>
        {round.closed
          ? t("round.isClosed")
          : tally.missing > 0
            ? t("round.missing", { count: tally.missing })
            : t("round.isOpen")}
      </Badge>,
      tally.roll,
      ...STOP_STATES.map((state) => tally[state]),
    ],
  }))
  const states = STOP_STATES.map((state) =>
    state === "visited" ? t("round.done") : stateWords({ kind: "festival" }, state, t),
  )
  const actions = (
    <>
      <StepButtons area="veterans" />
      {list.rows.length > 0 ? <FileLink href="/veterans/paper?paper=rounds">{t("paper.print")}</FileLink> : null}
      <RoundDialog places={list.places} />
    </>
  )
  return (
    <>
      <PageHead title={t("parts.rounds")} lead={t("round.pageLead")} actions={actions} />
      <Panel>
        {list.rows.length === 0 ? (
          <EmptyState title={t("round.none")}>{t("round.noneBody")}</EmptyState>
        ) : (
          <List
            alwaysTools
            opensAt={{ page }}
            exportTo="/veterans/paper?paper=rounds&format=xlsx"
            label={t("parts.rounds")}
            columns={[t("round.name"), t("round.days"), t("stop.state"), t("round.roll"), ...states]}
            rows={rows}
          />
        )}
      </Panel>
    </>
  )
}
