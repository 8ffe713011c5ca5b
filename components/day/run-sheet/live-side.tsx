"use client"
import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { useCallSentence } from "@/components/core/notices/telling"
import { Badge } from "@/components/ui/badge"
import { Button } from "@/components/ui/button"
import { classNames } from "@/components/ui/class-names"
import { cuesAhead, followerName, slackOf } from "@/lib/day/run-sheet/rules/run"
import type { FollowedRun } from "./use-live-run"

type Props = { run: FollowedRun }

const Box = ({ title, blue, children }: { title: string; blue?: boolean; children: ReactNode }) => (
  <section
    className={classNames("rounded-lg border px-4 py-2.5", blue ? "border-blue bg-blue-soft" : "border-line bg-white")}
  >
    <h2 className={classNames("m-0 font-semibold text-[15px]", blue ? "text-blue" : "text-ink-2")}>{title}</h2>
    {children}
  </section>
)

/** My next cue with its countdown. Whoever calls the steps and has none sees the next of anybody. */
export function NextCue({ run, me, calls }: Props & { me: string; calls: boolean }) {
  const t = useTranslations("live")
  const own = cuesAhead(run.clock, me)
  const [cue, then] = own.length === 0 && calls ? cuesAhead(run.clock, null) : own
  if (!cue) return null
  const count = Math.max(0, Math.ceil((cue.at - run.now) / 60_000))
  return (
    <Box blue title={t(own.length > 0 ? "myCue" : "nextCue")}>
      <p className="m-0 font-bold text-[40px] text-blue leading-tight">
        {count > 120 ? run.time(cue.at) : t(cue.waits && count === 0 ? "standBy" : "inMinutes", { count })}
      </p>
      <p className="m-0 font-bold text-[24px] leading-snug">{cue.text}</p>
      <p className="m-0">{cue.name || t("nobody")}</p>
      {then ? (
        <p className="m-0 text-[15px] text-ink-2">
          {run.time(then.at)} {then.text}
        </p>
      ) : null}
    </Box>
  )
}

/** What waits for the end: all that the delay touches, and the tightest of the rest. */
export function DelayEffects({ run, calls }: Props & { calls: boolean }) {
  const t = useTranslations("live")
  const callSentence = useCallSentence()
  const { end, told, currentId } = run.clock
  const late = Math.floor(end / 60_000) - run.sheet.to
  const waits = run.pending.some(({ kind }) => kind === "told")
  return (
    <Box title={t("effects")}>
      <p className={classNames("m-0 font-bold text-[24px]", late > 0 && "text-seal")}>
        {t(late > 0 ? "endsLate" : "endsInTime", { time: run.time(end) })}
      </p>
      {run.sheet.followers
        .filter((follower, at) => at < 3 || slackOf(follower, end) < 0)
        .map((follower) => {
          const count = slackOf(follower, end)
          return (
            <p
              key={`${follower.title} ${follower.at}`}
              className="m-0 flex items-center gap-2 border-line-2 border-t py-1 text-[16px]"
            >
              <span className="min-w-0 flex-1 leading-snug">{followerName(follower, t)}</span>
              <b>{run.time(follower.at * 60_000)}</b>
              <Badge mark tone={count < 0 ? "seal" : count < 10 ? "amber" : "pine"}>
                {t(count < 0 ? "short" : "spare", { count: Math.abs(count) })}
              </Badge>
            </p>
          )
        })}
      {told ? (
        <p role="status" className="m-0 text-[15px] text-ink-2">
          {waits ? t("telling") : t("told", { time: run.time(told.at), count: told.minutes })}
        </p>
      ) : null}
      {told && run.toCall?.length ? <p className="m-0 text-[15px] text-seal">{callSentence(run.toCall)}</p> : null}
      {calls && Math.max(0, late) !== (told?.minutes ?? 0) && late <= 600 ? (
        <Button className="mt-1 w-full" onClick={() => run.press("told", currentId, Math.max(0, late))}>
          {t("tell")}
        </Button>
      ) : null}
    </Box>
  )
}

export function CrewInPlace({ run }: Props) {
  const t = useTranslations("live")
  if (run.sheet.crew.length === 0) return null
  return (
    <Box title={t("inPlace")}>
      <ul className="m-0 grid list-none grid-cols-2 gap-x-3 p-0">
        {run.sheet.crew.map(({ post, name, awaited }) => (
          <li key={post}>
            <span className="text-ink-2">{t(`posts.${post}`)}</span>{" "}
            <b className={classNames("inline-block", awaited && "text-amber")}>
              {awaited ? t("notTakenOver", { name }) : name}
            </b>
          </li>
        ))}
      </ul>
    </Box>
  )
}
