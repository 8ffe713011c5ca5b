"use client"

import { useTranslations } from "next-intl"
import { Panel } from "@/components/ui/panel"
import { Scroller } from "@/components/ui/scroller"
import { groupColour, groupPlaces } from "@/lib/core/venues/rules/group-colours"
import type { SessionOfTerm } from "@/lib/seating/rules/rotation/term"

/** The term at a glance: one line for each session, with the delegations as they sit in the hall. */
export function TermPanel({
  term,
  groups,
  present,
  inRows,
}: {
  term: readonly SessionOfTerm[]
  /** All delegations in their fixed order, which gives them their colours. */
  groups: readonly { id: string }[]
  present: number
  /** Delegations sit one behind the other, not side by side. */
  inRows: boolean
}) {
  const t = useTranslations("rotation.term")
  const colours = groupPlaces(groups)
  const layout = { inRows: inRows ? "yes" : "no" }
  const count = term[0]?.delegations.length ?? 0
  if (count === 0) return null
  return (
    <Panel title={t("title")} aside={t("aside", layout)}>
      <Scroller label={t("title")}>
        <table className="sheet-table">
          <thead>
            <tr>
              <th scope="col">{t("session")}</th>
              <th scope="col" colSpan={count} className="!text-center">
                {t("hall", layout)}
              </th>
              <th scope="col">{t("members")}</th>
            </tr>
          </thead>
          <tbody>
            {term.map(({ session, delegations }) => (
              <tr key={session} aria-current={session === present || undefined}>
                <th scope="row" className="!border-line-2 !bg-transparent !text-ink whitespace-nowrap">
                  {t("number", { session })}
                  {session === present ? <strong className="text-seal"> · {t("present")}</strong> : null}
                </th>
                {delegations.map(({ id, name, place }) => {
                  const { fill, line } = groupColour(colours.get(id) ?? 0)
                  return (
                    <td key={id} className="!px-0.5">
                      <span
                        className="block whitespace-nowrap rounded border px-2 py-1 text-center"
                        style={{ background: fill, borderColor: line, fontWeight: session === present ? 600 : 400 }}
                      >
                        {name}
                        <small className="ml-1 font-normal tabular-nums">{place}</small>
                      </span>
                    </td>
                  )
                })}
                <td className="!align-middle whitespace-nowrap">{t("part", { session, sessions: term.length })}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </Scroller>
      <p className="m-0 px-4 py-2.5 text-ink-2 text-sm">{t("hint", layout)}</p>
    </Panel>
  )
}
