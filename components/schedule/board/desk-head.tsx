"use client"

import { useTranslations } from "next-intl"
import type { ReactNode } from "react"
import { Button, LinkButton } from "@/components/ui/button"
import { More } from "@/components/ui/more"
import { PageHead } from "@/components/ui/page-head"
import { blocksPublishing } from "@/lib/kernel/severity"
import { isScheduled } from "./board-geometry"
import { DayTabs } from "./day-tabs"
import type { Scene, View } from "./scene"
import type { Live } from "./use-live"
import { ViewMenu } from "./view-menu"

type Props = { scene: Scene; view: View; mayExport: boolean; isSaving: boolean; live: Live }

/** The summary of the schedule and who else is working on it, with its days, views and actions. */
export function DeskHead({ scene, view, mayExport, isSaving, live }: Props): ReactNode {
  const t = useTranslations("schedule")
  const board = useTranslations("board")
  const { eventId, plan, findings, editable, open } = scene
  const blocking = findings.filter(blocksPublishing).length
  return (
    <PageHead
      title={t("title")}
      lead={
        <>
          {t("lead", { meetings: plan.meetings.filter(isScheduled).length })} ·{" "}
          <span className={blocking > 0 ? "text-seal" : "text-pine"}>
            {blocking > 0 ? (
              <a href="#conflicts" className="text-seal underline">
                ● {t("clashes", { count: blocking })}
              </a>
            ) : (
              `✓ ${t("clean")}`
            )}
          </span>
          {isSaving ? <span data-saving> · {board("saving")}</span> : null}
          {live.news !== "" || live.present ? (
            <span role="status" className="ml-3 text-amber">
              {live.news || board("live.present", { name: live.present ?? "" })}
            </span>
          ) : null}
        </>
      }
      actions={
        <>
          {view === "day" || view === "people" ? <DayTabs scene={scene} view={view} /> : null}
          <ViewMenu scene={scene} view={view} />
          {mayExport || editable ? (
            <More>
              {mayExport ? <LinkButton href={`/events/${eventId}/schedule/export`}>{t("export")}</LinkButton> : null}
              {editable ? (
                <>
                  <LinkButton href={`/events/${eventId}/schedule/import`}>{t("import")}</LinkButton>
                  <LinkButton href={`/events/${eventId}/schedule/arrange`}>{t("arrange")}</LinkButton>
                  <Button onClick={() => open({ what: "find", meetingId: null })}>{t("find")}</Button>
                </>
              ) : null}
            </More>
          ) : null}
          {editable ? (
            <Button tone="primary" onClick={() => open({ what: "form", meetingId: null })}>
              {t("new")}
            </Button>
          ) : null}
        </>
      }
    />
  )
}
