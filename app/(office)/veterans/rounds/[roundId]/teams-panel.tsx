import { getLocale, getTranslations } from "next-intl/server"
import QRCode from "qrcode"
import { noLinksNote } from "@/app/(office)/no-links-note"
import { PersonPicker } from "@/components/core/directory/person-picker"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { CheckField, TextField } from "@/components/ui/field"
import { FileLink } from "@/components/ui/file-link"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import { mayRunDirectory } from "@/lib/core/directory/policy"
import { opensNoun } from "@/lib/core/directory/queries/standing-links"
import { loadLinkAddress } from "@/lib/core/office/queries/link-address"
import type { Actor } from "@/lib/kernel/actor"
import { listed } from "@/lib/kernel/listed"
import { countWords, freeTeamName } from "@/lib/veterans/rules/calls"
import type { Round, Team } from "@/lib/veterans/schema/round"
import { standingLinksFor } from "@/lib/workflows/links/store/addresses"
import { issueStandingLinkAction } from "../../../directory/actions"
import { Aside } from "../../_components/parts"
import { deleteRoundTeamAction, saveRoundTeamAction } from "../../actions"
import { PhoneLink } from "./phone-link"
import type { ShownRound } from "./shown"

/** `proposed`: the name of a new team. Its field follows it, since the dialog can be opened again before the last team is listed. */
async function TeamDialog({ round, team, proposed }: { round: Round; team?: Team; proposed?: string }) {
  const t = await getTranslations("veterans")
  const given = team?.leader ? [{ personId: team.leader.personId, name: team.leader.name, unit: "", post: "" }] : []
  return (
    <FormDialog
      size="sm"
      label={t(team ? "change" : "team.add")}
      about={team?.name}
      lead={t("team.lead")}
      submit={t("save")}
      action={saveRoundTeamAction}
      fixed={{ roundId: round.id, teamId: team?.id }}
    >
      <TextField
        key={proposed}
        name="name"
        label={t("team.name")}
        defaultValue={team?.name ?? proposed}
        maxLength={30}
        required
      />
      <PersonPicker single name="leaderIds" label={t("team.leader")} given={given} />
      <TextField name="others" label={t("team.others")} defaultValue={team?.others} maxLength={100} />
      {round.kind === "checkUp" ? null : (
        <CheckField
          name="byCar"
          label={t("team.byCar")}
          defaultChecked={team ? team.cars !== undefined : round.kind === "festival"}
        />
      )}
    </FormDialog>
  )
}

/** The way of a team's responsible person to the page of their phone. */
async function TeamLink({ actor, team: { id, name, leader } }: { actor: Actor; team: Team }) {
  const t = await getTranslations("veterans")
  if (!leader) return null
  const [link] = await standingLinksFor(actor, { personId: leader.personId })
  if (!link && mayRunDirectory(actor))
    return (
      <ActionButton
        size="sm"
        label={t("team.issueLink")}
        about={name}
        action={issueStandingLinkAction}
        input={{ holder: { personId: leader.personId } }}
      />
    )
  const leads = link && opensNoun(link, "veterans")
  if (!leads || !link.path)
    return <Aside>{t(!link ? "team.noLink" : leads ? "team.hasLink" : "team.foreignLink")}</Aside>
  const origin = await loadLinkAddress()
  if (!origin) return noLinksNote()
  const address = `${origin}${link.path}/teams/${id}`
  const outsiders = listed(link.outsiders, await getLocale())
  return (
    <>
      <PhoneLink team={name} address={address} code={await QRCode.toDataURL(address, { margin: 1, width: 220 })} />
      {outsiders ? <Aside>{(await getTranslations("directory"))("link.outsiders", { names: outsiders })}</Aside> : null}
    </>
  )
}

export async function TeamsPanel({ shown, actor }: ShownRound & { actor: Actor }) {
  const t = await getTranslations("veterans")
  const { round, teams } = shown.facts
  const roundId = round.id
  const rows = teams.map((team) => {
    const own = shown.lines.filter(({ stop, number }) => stop.teamId === team.id && number > 0)
    const count = own.length
    return {
      key: team.id,
      cells: [
        <b key="name">{team.name}</b>,
        <div key="leader">
          {team.leader?.name ?? (
            <Badge mark tone="seal">
              {t("team.nobody")}
            </Badge>
          )}
          <Aside>{team.others}</Aside>
        </div>,
        round.kind === "checkUp" ? count : countWords(round, own, t),
        round.closed ? "" : <TeamLink key="link" actor={actor} team={team} />,
        <div key="actions" className="flex flex-wrap gap-1">
          {count > 0 ? (
            <FileLink size="sm" href={`/veterans/paper?paper=routes&round=${roundId}&team=${team.id}`}>
              {t("paper.route")}
            </FileLink>
          ) : null}
          {round.closed ? null : (
            <>
              <TeamDialog round={round} team={team} />
              <FormDialog
                size="sm"
                tone="quiet"
                label={t("delete")}
                about={team.name}
                lead={t("team.deleteLead")}
                submit={t("delete")}
                action={deleteRoundTeamAction}
                fixed={{ roundId, teamId: team.id }}
              />
            </>
          )}
        </div>,
      ],
    }
  })
  const add = round.closed ? null : <TeamDialog round={round} proposed={freeTeamName(teams, t)} />
  const columns = [
    t("team.title"),
    t("team.leader"),
    t("team.people"),
    t("team.phone"),
    { title: t("actions"), actions: true },
  ]
  return (
    <Panel title={t("team.all")} actions={add}>
      <List label={t("team.all")} columns={columns} rows={rows} empty={t("team.none")} />
    </Panel>
  )
}
