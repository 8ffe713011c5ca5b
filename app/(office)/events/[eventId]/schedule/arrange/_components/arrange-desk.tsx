"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { useMemo, useRef, useState } from "react"
import { Button } from "@/components/ui/button"
import { Callout } from "@/components/ui/panel"
import { CurrentPreview, PreviewInputs, PreviewScope } from "@/components/ui/preview-scope"
import { useAction } from "@/components/ui/use-action"
import { isSame } from "@/lib/kernel/same"
import { type ArrangeForm, askedBy, lossOf } from "@/lib/schedule/arrangement/rules/from-plan/asked"
import { freeToMove, inConflict, placeable } from "@/lib/schedule/arrangement/rules/from-plan/candidates"
import type { ProposedMove, PublishedPlace } from "@/lib/schedule/arrangement/schema/wishes"
import type { BoundByMeeting } from "@/lib/schedule/conflicts/rules/move-impact"
import type { ConflictPlan, Finding } from "@/lib/schedule/conflicts/schema"
import { LossFields } from "./loss-fields"
import { MeetingPicker } from "./meeting-picker"
import { Result } from "./result"
import { RunPanel } from "./run-panel"
import { ImpossibleNote, StuckNote } from "./trouble"
import type { ArrangeActions, ArrangeDay, Run } from "./types"
import { useArrange } from "./use-arrange"
import { type MoveWords, useMoveWords } from "./use-move-words"
import { useProposal } from "./use-proposal"
import { WhatForm } from "./what-form"
import { WishesForm } from "./wishes-form"

/** How long one search takes, in seconds. */
const SECONDS = 6

type Props = {
  eventId: string
  plan: ConflictPlan
  findings: readonly Finding[]
  days: readonly ArrangeDay[]
  initial: ArrangeForm
  published: Readonly<Record<string, PublishedPlace>>
  publishedNumber: number | null
  bound: BoundByMeeting
  /** Whether the user may close rooms. */
  editsVenues: boolean
  actions: ArrangeActions
}
type Search = ReturnType<typeof useArrange>

/** 自动安排: the settings on the left, the results on the right. Nothing is saved before it is accepted. */
export function ArrangeDesk(props: Props) {
  const { plan, findings, days, initial, published, editsVenues } = props
  const t = useTranslations("arrangement")
  const [form, setForm] = useState(initial)
  const [searched, setSearched] = useState(initial)
  const [block, setBlock] = useState(true)
  const results = useRef<HTMLDivElement>(null)
  const search = useArrange(published)
  const { run } = search
  const acceptance = useAccept(props, search, block)
  const words = useMoveWords(run?.plan ?? plan)
  const change = (more: Partial<ArrangeForm>) => setForm((was) => ({ ...was, ...more }))
  const asked = useMemo(() => askedBy(form, plan, findings, t("loss.title")), [form, plan, findings, t])
  const loss = form.what === "lost" ? lossOf(form, plan.zone, t("loss.title")) : null
  const counts = useMemo(
    () => ({ repair: inConflict(plan, findings).length, all: freeToMove(plan).length, chosen: form.chosen.length }),
    [plan, findings, form.chosen],
  )
  const start = (more: Partial<ArrangeForm> = {}) => {
    const next = { ...form, ...more }
    setForm(next)
    setSearched(next)
    search.start(askedBy(next, plan, findings, t("loss.title")), SECONDS)
    results.current?.scrollIntoView({ block: "nearest" })
  }
  const ready = asked.wishes.movable.length > 0 && form.days.length > 0 && form.rooms.length > 0
  return (
    <PreviewScope>
      <PreviewInputs current={form} previewed={searched} />
      <div className="grid items-start gap-5 lg:grid-cols-[340px_minmax(0,1fr)]">
        <div>
          <WhatForm form={form} counts={counts} onChange={change}>
            {(what) =>
              what === "lost" ? (
                <LossFields
                  loss={form.loss}
                  rooms={plan.rooms}
                  days={days}
                  hits={asked.concerned.map(words.title)}
                  valid={loss !== null}
                  block={block}
                  onChange={(next) => change({ loss: next })}
                  onBlock={editsVenues ? setBlock : null}
                />
              ) : what === "chosen" ? (
                <MeetingPicker
                  meetings={placeable(plan)}
                  chosen={form.chosen}
                  stampOf={words.stamp}
                  onChange={(chosen) => change({ chosen })}
                />
              ) : null
            }
          </WhatForm>
          <WishesForm form={form} rooms={plan.rooms} days={days} onChange={change} />
          <div className="sticky bottom-0 mt-4 bg-paper py-3">
            <Button
              tone="primary"
              className="w-full"
              disabled={!ready || (run?.state === "running" && isSame(form, searched))}
              onClick={() => start()}
            >
              {t(run ? "again" : "start")}
            </Button>
            {ready ? null : <p className="mt-1 mb-0 text-[13px] text-ink-2">{t("nothingAsked")}</p>}
          </div>
        </div>
        <div ref={results} className="min-w-0">
          {run ? (
            <CurrentPreview button={t("again")}>
              <Found
                {...props}
                search={search}
                run={run}
                words={words}
                acceptance={acceptance}
                onOthers={form.what !== "all" && !form.others ? () => start({ others: true }) : null}
              />
            </CurrentPreview>
          ) : (
            <Callout title={t("waiting.title")}>{t("waiting.body")}</Callout>
          )}
        </div>
      </div>
    </PreviewScope>
  )
}

/** The running search and its results. */
function Found({
  search,
  run,
  words,
  acceptance,
  onOthers,
  ...props
}: Props & {
  search: Search
  run: Run
  words: MoveWords
  acceptance: ReturnType<typeof useAccept>
  /** Searches again and allows other meetings to move; null = they may already. */
  onOthers: (() => void) | null
}) {
  const proposal = useProposal(run)
  const troubled = run.state === "done" && (proposal?.left ?? 0) > 0
  return (
    <>
      <RunPanel
        run={run}
        proposal={proposal}
        seconds={SECONDS}
        onStop={search.stop}
        onMore={run.repaired ? null : () => search.more(SECONDS)}
      />
      <StuckNote stuck={run.built.stuck} words={words} />
      {troubled || run.conflict ? <ImpossibleNote run={run} words={words} onOthers={onOthers} /> : null}
      {proposal ? (
        <Result
          eventId={props.eventId}
          run={run}
          proposal={proposal}
          days={props.days}
          bound={props.bound}
          publishedNumber={props.publishedNumber}
          words={words}
          busy={acceptance.busy}
          onAccept={acceptance.accept}
          onDrop={search.drop}
        />
      ) : null}
    </>
  )
}

/** Saves an accepted arrangement. `closes`: also close the lost room. */
function useAccept({ eventId, editsVenues, actions }: Props, { run, drop }: Search, closes: boolean) {
  const t = useTranslations("arrangement")
  const router = useRouter()
  const closure = (closes && editsVenues && run?.loss) || undefined
  const apply = useAction(actions.apply, {
    done: ({ meetings, closed }) =>
      t(closure ? (closed ? "accept.closed" : "accept.notClosed") : "accept.done", { count: meetings }),
    onDone: () => drop(),
  })
  const accept = async (moves: readonly ProposedMove[]) => {
    const done = await apply.run({ eventId, moves: moves.map((move) => ({ ...move })), closure })
    // Somebody else has changed a meeting. The next search starts from the new state.
    if (done?.ok === false) router.refresh()
  }
  return { accept, busy: apply.busy }
}
