"use client"

import { useTranslations } from "next-intl"
import { ActionButton, FormDialog } from "@/components/ui/action-form"
import { Badge } from "@/components/ui/badge"
import { Button } from "@/components/ui/button"
import { List } from "@/components/ui/list/list"
import { Panel } from "@/components/ui/panel"
import { formOfRequest } from "@/lib/cars/cars/rules/form"
import { isShuttled } from "@/lib/cars/cars/rules/offers"
import { legsDriven } from "@/lib/cars/cars/rules/progress"
import { isLive, leftToCancel, legsOf, stateShown, tripOf, whoOf } from "@/lib/cars/cars/rules/rides"
import type { CarRequest } from "@/lib/cars/cars/schema/request"
import { RequestDialog } from "../_components/request-form"
import { followMeetingAction, withdrawCarRequestAction } from "../actions"
import { startOf } from "./hand"
import { ApproveButton, seenOf } from "./request-buttons"
import type { Desk } from "./use-desk"
import { useBoardWords } from "./use-words"

type Props = { desk: Desk; request: CarRequest }

function Cars({ desk, request }: Props) {
  const t = useTranslations("cars")
  const { plan, behind } = desk.board
  const words = useBoardWords(desk.board)
  if (!isLive(request)) {
    const hasTrip = legsOf(request).some((leg) => tripOf(plan.trips, { requestId: request.id, leg }))
    return (
      <>
        <Badge>{t(`states.${stateShown(request, hasTrip)}`)}</Badge> {request.returnReason}
      </>
    )
  }
  return (
    <div className="flex flex-wrap items-center gap-1">
      {legsOf(request).map((leg) => {
        const key = { requestId: request.id, leg }
        const trip = tripOf(plan.trips, key)
        const state = trip
          ? `${words.vehicle(trip.vehicleId)} ${words.time(startOf(plan, key))}`
          : t(request.state === "WAITING" ? "states.WAITING" : "states.unserved")
        return (
          <button
            key={leg}
            type="button"
            className="min-h-6 border-0 bg-transparent p-0"
            onClick={() => desk.choose(trip ? { tripId: trip.id } : key)}
          >
            <Badge tone={trip ? "blue" : request.state === "WAITING" ? "amber" : "seal"}>
              {leg === "BACK" ? `${t("legs.BACK")} ` : ""}
              {state}
            </Badge>
          </button>
        )
      })}
      {desk.board.mayDispatch && isShuttled(plan, request) ? (
        <Button size="sm" tone="quiet" onClick={() => desk.choose({ requestId: request.id, leg: "OUT" })}>
          {t("waiting.compare")}
        </Button>
      ) : null}
      {behind.includes(request.id) ? (
        <Badge mark tone="amber">
          {t("request.behind")}
        </Badge>
      ) : null}
    </div>
  )
}

function Buttons({ desk, request }: Props) {
  const t = useTranslations("cars")
  const { plan, choices, changeable, behind, approvable, mayApprove } = desk.board
  const about = whoOf(request)
  const isOver = legsOf(request).every((leg) => tripOf(plan.trips, { requestId: request.id, leg })?.state === "DONE")
  const mayChange = changeable.includes(request.id) && !isOver
  const left = leftToCancel(request, legsDriven(plan, request.id))
  const onDone = desk.sayToCall
  return (
    <div className="flex flex-wrap gap-1.5">
      {approvable.includes(request.id) && request.state === "WAITING" ? (
        <ApproveButton request={request} size="sm" />
      ) : mayApprove && request.state === "WAITING" ? (
        <p className="m-0 w-full whitespace-normal text-ink-2 text-sm">{t("request.ownApproval")}</p>
      ) : null}
      {mayChange && behind.includes(request.id) ? (
        <ActionButton
          label={t("request.follow")}
          about={about}
          size="sm"
          action={followMeetingAction}
          input={seenOf(request)}
          done={t("request.followed")}
          onDone={onDone}
        />
      ) : null}
      {mayChange ? (
        <RequestDialog
          label={t(isLive(request) ? "edit" : "request.again")}
          about={about}
          size="sm"
          given={formOfRequest(request, plan.zone)}
          choices={choices}
          payerName={request.payerName}
        />
      ) : null}
      {mayChange && request.state !== "CANCELLED" && left !== "nothing" ? (
        <FormDialog
          label={t(left === "all" ? "request.withdraw" : "request.withdrawBack")}
          about={about}
          size="sm"
          lead={t("request.withdrawLead")}
          submit={t(left === "all" ? "request.withdrawSubmit" : "request.withdrawBack")}
          done={t(left === "all" ? "request.withdrawn" : "request.withdrawnBack")}
          action={withdrawCarRequestAction}
          fixed={seenOf(request)}
          onDone={onDone}
        />
      ) : null}
    </div>
  )
}

/** The requests of the day, also those that were sent back or cancelled. */
export function RequestList({ desk, requests }: { desk: Desk; requests: readonly CarRequest[] }) {
  const t = useTranslations("cars")
  const { day, choices } = desk.board
  const words = useBoardWords(desk.board)
  const add = choices.places.length > 0 && (
    <RequestDialog label={t("request.add")} size="sm" given={{ riders: [], day }} choices={choices} />
  )
  return (
    <Panel title={t("request.list")} actions={add}>
      <List
        label={t("request.list")}
        columns={[t("request.riders"), t("request.journey"), t("tabs.board"), { title: t("actions"), actions: true }]}
        empty={t("request.none")}
        rows={requests.map((request) => {
          const back = request.backAt !== null && t("board.backAt", { time: words.time(request.backAt) })
          const approved =
            request.approvedByName &&
            t(request.selfApproved ? "request.selfApprovedBy" : "request.approvedBy", { name: request.approvedByName })
          const about = [
            back,
            request.shape === "WAIT" && t("shapes.WAIT"),
            request.alone && t("request.alone"),
            request.purpose,
            approved,
          ]
          return {
            key: request.id,
            cells: [
              <span key="who">
                <b>{words.who(request.id)}</b>{" "}
                {request.essential ? <Badge tone="amber">{t("request.essential")}</Badge> : null}
              </span>,
              <div key="way">
                {words.way({ requestId: request.id, leg: "OUT" })}
                <div className="text-ink-2 text-xs">{about.filter(Boolean).join(" · ")}</div>
              </div>,
              <Cars key="cars" desk={desk} request={request} />,
              <Buttons key="buttons" desk={desk} request={request} />,
            ],
          }
        })}
      />
    </Panel>
  )
}
