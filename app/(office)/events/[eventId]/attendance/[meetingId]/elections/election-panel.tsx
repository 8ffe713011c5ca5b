import { useLocale, useTranslations } from "next-intl"
import { Fragment } from "react"
import { paperAddress } from "@/components/documents/paper-address"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { TextField } from "@/components/ui/field"
import { FileLink } from "@/components/ui/file-link"
import { Callout, Panel } from "@/components/ui/panel"
import { PlainTable } from "@/components/ui/plain-table"
import { useList } from "@/components/ui/use-list"
import { HeadCountField, SheetFields, VotesField } from "@/components/votes/count-fields"
import { ElectionFields } from "@/components/votes/election-fields"
import { mayKeepRegister } from "@/lib/attendance/policy"
import type { UserActor } from "@/lib/kernel/actor"
import { listed } from "@/lib/kernel/listed"
import { messageOfData, sentenceText } from "@/lib/kernel/sentence"
import type { Voting } from "@/lib/votes/queries"
import { blockTitle } from "@/lib/votes/rules/boxes"
import { electionProblems, freeColour, heldBeside } from "@/lib/votes/rules/candidates"
import { faultRefusal } from "@/lib/votes/rules/count"
import { boxStates, type ElectionCount, electionCount, mayTypeBox, postsToFollow } from "@/lib/votes/rules/double-entry"
import { BALLOT_GROUNDS, ballotsSentence, outcomeSentences, postTitle, resultTable } from "@/lib/votes/rules/papers"
import type { KeptElection, OneElection } from "@/lib/votes/schema/election"
import {
  announceElectionAction,
  annulElectionAction,
  approveElectionAction,
  followElectionAction,
  issueBallotsAction,
  recountBoxAction,
  saveElectionAction,
  typeSheetAction,
} from "../actions"

type Props = { actor: UserActor; voting: Voting; election: KeptElection }
const TONES = { empty: "neutral", once: "blue", different: "seal", agreed: "pine" } as const
const askOf = ({ voting, election }: Props): OneElection => ({
  eventId: voting.event.id,
  meetingId: voting.roll.meetingId,
  electionId: election.id,
})

/** Sets up a new election, or changes one. */
export function ElectionForm({
  voting: { event, roll, blocks, elections },
  election,
}: {
  voting: Voting
  election?: KeptElection
}) {
  const t = useTranslations("votes")
  const fixed = { eventId: event.id, meetingId: roll.meetingId, electionId: election?.id ?? null }
  return (
    <FormDialog
      wide
      tone={elections.length === 0 ? "primary" : "plain"}
      label={t(election ? "form.change" : "form.add")}
      submit={t("form.save")}
      action={saveElectionAction}
      fixed={fixed}
    >
      <ElectionFields
        title={election?.title ?? ""}
        colour={election?.colour ?? freeColour(heldBeside(elections, null))}
        setup={election?.setup}
        blocks={blocks.map((block) => ({
          id: block.id,
          title: t("form.block", { block: blockTitle(block, t), count: block.seats.length }),
        }))}
      />
    </FormDialog>
  )
}

function Boxes(props: Props) {
  const { actor, voting, election } = props
  const t = useTranslations("votes")
  const list = useList()
  return (
    <ul className="m-0 list-none rounded-md border border-line p-0">
      {boxStates(election).map((box) => {
        const about = t("box", { box: box.id })
        const fixed = { ...askOf(props), boxId: box.id }
        const fields = box.differences.map(({ post, name, field }) =>
          [post, name, t(`field.${field}`)].filter(Boolean).join(" "),
        )
        return (
          <li
            key={box.id}
            className="flex flex-wrap items-center gap-x-3 gap-y-1 border-line-2 border-b px-3 py-2 last:border-b-0"
          >
            <strong>{about}</strong>
            <Badge mark tone={TONES[box.state]}>
              {t(`sheet.${box.state}`)}
            </Badge>
            <span className="flex-1 text-ink-2">{list(box.sheets.map(({ typistName }) => typistName))}</span>
            {mayTypeBox(box, actor.id) ? (
              <FormDialog
                size="sm"
                label={t("sheet.type")}
                about={about}
                lead={t("sheet.lead")}
                submit={t("form.save")}
                action={typeSheetAction}
                fixed={fixed}
              >
                <SheetFields
                  posts={election.setup.posts}
                  own={box.sheets.find(({ typistId }) => typistId === actor.id)?.figures}
                />
              </FormDialog>
            ) : null}
            {box.state !== "empty" && mayKeepRegister(actor, voting.membership) ? (
              <FormDialog
                size="sm"
                tone="quiet"
                label={t("sheet.recount")}
                about={about}
                lead={t("sheet.recountLead")}
                submit={t("sheet.recount")}
                action={recountBoxAction}
                fixed={fixed}
              />
            ) : null}
            {fields.length > 0 ? (
              <p className="m-0 w-full text-seal">{t("sheet.differences", { fields: list(fields) })}</p>
            ) : null}
          </li>
        )
      })}
    </ul>
  )
}

function Results({ counted, title }: { counted: ElectionCount; title: string }) {
  const words = { t: useTranslations("votes"), locale: useLocale() }
  const refusals = useTranslations("refusals")
  const [fault] = counted.faults.map(faultRefusal)
  if (fault) return <Callout tone="seal" title={messageOfData(refusals, fault.code, fault)} />
  return (
    <>
      <p className="m-0">{ballotsSentence(counted, words.t)}</p>
      {counted.results.map(({ post, result }) => {
        const table = resultTable(counted, post, result, words.t)
        return (
          <div key={post.id}>
            <h3 className="m-0 mb-1 font-semibold text-[15px]">{table.title}</h3>
            <PlainTable
              label={`${title} ${table.title}`}
              columns={table.columns.map(({ header }) => header)}
              rows={table.rows.map((cells) => ({ key: String(cells[0]), cells }))}
            />
            {outcomeSentences(post, result, words).map((text) => (
              <p key={text} className="mt-2 mb-0 font-serif text-[19px]">
                {text}
              </p>
            ))}
          </div>
        )
      })}
    </>
  )
}

/** The next step of an election, and what else can be done in its state. `sound`: nothing is in the way of that step. */
function Steps({ sound, ...props }: Props & { sound: boolean }) {
  const t = useTranslations("votes")
  const { voting, election } = props
  const { state, id } = election
  const ask = askOf(props)
  if (state === "announced" || state === "annulled") {
    const follows = postsToFollow(election).length > 0 && voting.elections.every(({ followsId }) => followsId !== id)
    return follows ? (
      <ActionButton tone="primary" label={t("step.follow")} action={followElectionAction} input={ask} />
    ) : null
  }
  return (
    <>
      {state === "draft" && sound ? (
        <ActionButton tone="primary" label={t("step.approve")} action={approveElectionAction} input={ask} />
      ) : null}
      {state === "approved" && sound ? (
        <FormDialog
          tone="primary"
          label={t("step.issue")}
          lead={t("step.issueLead")}
          submit={t("step.issue")}
          action={issueBallotsAction}
          fixed={ask}
        >
          <HeadCountField voting={voting} />
          <VotesField name="issued" label={t("field.issued")} />
        </FormDialog>
      ) : null}
      {state === "issued" && sound ? (
        <FormDialog
          tone="primary"
          label={t("step.announce")}
          lead={t("step.announceLead")}
          submit={t("step.announce")}
          action={announceElectionAction}
          fixed={ask}
        />
      ) : null}
      {state === "issued" ? null : <ElectionForm voting={voting} election={election} />}
      <FormDialog
        label={t("annul")}
        about={election.title}
        lead={t("annulLead")}
        submit={t("annul")}
        action={annulElectionAction}
        fixed={ask}
      >
        <TextField name="reason" label={t("reason")} required minLength={2} maxLength={200} />
      </FormDialog>
    </>
  )
}

/** One round of an election, from its candidates to its result. */
export function ElectionPanel(props: Props) {
  const { actor, voting, election } = props
  const t = useTranslations("votes")
  const locale = useLocale()
  const { id, title, state, setup, colour } = election
  const prepared = state === "draft" || state === "approved"
  const problems = (prepared ? electionProblems(election, voting.elections, voting.roll) : []).map((problem) =>
    sentenceText(t, problem, { locale, zone: voting.roll.zone }),
  )
  const counted = state === "annulled" ? null : electionCount(election)
  const addsUp = counted?.faults.length === 0
  const papers = (["ballot", "route", "sheets", "result", "announcement"] as const).slice(
    0,
    state === "announced" ? 5 : addsUp ? 4 : 3,
  )
  const facts = [
    ...setup.posts.map((post) => [postTitle(post, t), post.candidates] as const),
    ...(["chiefTellers", "tellers", "counters"] as const).map((role) => [t(role), setup[role]] as const),
  ]
  const aside = (
    <>
      <span className="mr-2 rounded-sm border border-line px-2 text-ink" style={{ background: BALLOT_GROUNDS[colour] }}>
        {t(`colour.${colour}`)}
      </span>
      <Badge mark tone={state === "announced" ? "pine" : "blue"}>
        {t(`state.${state}`)}
      </Badge>
    </>
  )
  return (
    <Panel
      padded
      title={title}
      aside={aside}
      actions={
        mayKeepRegister(actor, voting.membership) ? (
          <Steps {...props} sound={prepared ? problems.length === 0 : addsUp} />
        ) : null
      }
    >
      <div className="flex flex-col gap-3">
        {state === "annulled" ? <Callout>{t("annulledFor", { reason: election.annulledFor })}</Callout> : null}
        {problems.map((text) => (
          <Callout key={text} tone="amber" title={text} />
        ))}
        <dl className="m-0 grid gap-x-6 gap-y-1 sm:grid-cols-[fit-content(50%)_1fr]">
          {facts.map(([term, names]) => (
            <Fragment key={term}>
              <dt className="text-ink-2">{term}</dt>
              <dd className="m-0">{listed(names, locale)}</dd>
            </Fragment>
          ))}
        </dl>
        {state === "issued" ? <Boxes {...props} /> : null}
        {counted ? <Results counted={counted} title={t(`colour.${colour}`)} /> : null}
        <div className="flex flex-wrap gap-2">
          {papers.map((paper) => (
            <FileLink
              key={paper}
              size="sm"
              href={paperAddress(voting.event.id, "votes", { paper, meeting: voting.roll.meetingId, id })}
            >
              {t(`paper.${paper}`)}
            </FileLink>
          ))}
        </div>
      </div>
    </Panel>
  )
}
