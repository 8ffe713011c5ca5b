import { subHours } from "date-fns"
import type { Waiting } from "@/lib/core/contracts/waiting"
import { fromMinutes } from "@/lib/kernel/interval"
import { dayAndTime, momentLabel } from "@/lib/kernel/zoned"
import { db } from "@/lib/platform/db"
import { wordsFor } from "@/lib/platform/messages"
import { mayAskForTime, mayKeepNeighbours } from "../policy"
import { endingAfter, requestsWhere, seenBy } from "./requests"

/** For whoever asked: answers that leave the time unsettled. For those who keep the neighbours: feeds that have failed for an hour. */
export const waiting: Waiting = async ({ actor, now, zone, locale }) => {
  if (!mayAskForTime(actor)) return []
  const [requests, failing] = await Promise.all([
    requestsWhere(db(), { askedById: actor.id, answer: { not: "" }, AND: [seenBy(actor), endingAfter(now)] }),
    mayKeepNeighbours(actor)
      ? db().neighbourFeed.findMany({
          where: { failingSince: { lt: subHours(now, 1) } },
          select: { id: true, failingSince: true, neighbour: { select: { name: true } } },
        })
      : [],
  ])
  const t = wordsFor(locale, "neighbours")
  const item = { kind: t("toDo.kind"), button: t("toDo.open"), marks: "neighbours" }
  return [
    ...requests.flatMap(({ id, state, time, neighbourName, leaderName, matter, meetingId }) =>
      time && (state === "no" || state === "other" || state === "askAgain")
        ? {
            ...item,
            code: "time_request_unsettled",
            id,
            due: fromMinutes(time.from),
            sentence: t(`toDo.${state}`, { neighbour: neighbourName, leader: leaderName }),
            detail: `${dayAndTime(fromMinutes(time.from), zone, locale)} · ${matter}`,
            href: meetingId ? `/neighbours/joint/${meetingId}` : "/neighbours",
          }
        : [],
    ),
    ...failing.map(({ id, failingSince, neighbour }) => ({
      ...item,
      code: "neighbour_feed_failing",
      id,
      due: null,
      sentence: t("toDo.failing", { neighbour: neighbour.name }),
      detail: t("feed.failing", { time: momentLabel(failingSince ?? now, zone, locale) }),
      href: "/neighbours/settings",
    })),
  ]
}
