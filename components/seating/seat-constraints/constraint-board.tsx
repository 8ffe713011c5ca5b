"use client"

import { useRouter } from "next/navigation"
import { useTranslations } from "next-intl"
import { useId, useMemo, useState } from "react"
import { useAssembly } from "@/components/core/events/assembly"
import { Button } from "@/components/ui/button"
import { Menu } from "@/components/ui/menu"
import { EmptyState, Panel } from "@/components/ui/panel"
import { useAction } from "@/components/ui/use-action"
import { ASSEMBLIES } from "@/lib/core/events/rules/assembly"
import { openedConstraints, type SentConstraints } from "@/lib/seating/rules/sent-plan"
import type { Constraint, ConstraintKind } from "@/lib/seating/schema/constraint"
import { ConstraintDialog } from "./constraint-dialog"
import { ConstraintRow } from "./constraint-row"
import { InfeasibleNote } from "./infeasible-note"
import { OFFERED, TEMPLATES } from "./templates"
import type { SaveConstraints } from "./types"
import { useConstraintWords } from "./use-constraint-words"

const OF_CONGRESS: readonly string[] = ["headsInFront", "votingSeats", "tellers"]

type Open = { constraint: Constraint; number: number | null } | null

/**
 * Adds or replaces a requirement. A new one whose id has been taken gets another id. One that has been deleted in the
 * meantime is added again.
 */
function withOne(list: readonly Constraint[], constraint: Constraint, isNew: boolean): Constraint[] {
  const known = list.some(({ id }) => id === constraint.id)
  if (known && !isNew) return list.map((other) => (other.id === constraint.id ? constraint : other))
  return [...list, known ? { ...constraint, id: freeId(constraint.kind, list) } : constraint]
}

function freeId(kind: ConstraintKind, list: readonly Constraint[]): string {
  const taken = new Set(list.map(({ id }) => id))
  let number = list.length + 1
  while (taken.has(`${kind}-${number}`)) number++
  return `${kind}-${number}`
}

/** The requirements of one plan: each with its sentence and result, edited in a dialog, saved immediately. */
export function ConstraintBoard({
  eventId,
  map,
  sent,
  mayEdit,
  save,
}: {
  eventId: string
  /** The URL of the seat map. */
  map: string
  sent: SentConstraints
  mayEdit: boolean
  save: SaveConstraints
}) {
  const t = useTranslations("constraints")
  const assembly = useAssembly()
  const offered = OFFERED.filter((kind) => ASSEMBLIES[assembly].followsCongressRules || !OF_CONGRESS.includes(kind))
  const plan = useMemo(() => openedConstraints(sent), [sent])
  const { furniture } = useConstraintWords(plan)
  const [open, setOpen] = useState<Open>(null)
  const newId = useId()
  const router = useRouter()
  const { run, busy } = useAction(save, { done: t("saved"), onDone: () => setOpen(null) })
  const { constraints, usual, digest } = plan
  const keep = async (list: readonly Constraint[]) => {
    const outcome = await run({ eventId, planId: plan.planId, seen: digest, constraints: [...list] })
    // Somebody else has changed the list. It is shown, and the open dialog can then be saved into it.
    if (outcome?.ok === false && outcome.refusal.code === "constraints_changed_meanwhile") router.refresh()
  }
  const begin = (kind: ConstraintKind) =>
    setOpen({ constraint: { ...TEMPLATES[kind], id: freeId(kind, constraints) }, number: null })
  const add = (
    <Menu
      label={t("add")}
      entries={offered.map((kind) => ({
        label: t(`kinds.${kind}`, { assembly, furniture }),
        onSelect: () => begin(kind),
      }))}
    />
  )
  const addUsual = (
    <Button busy={busy} onClick={() => keep([...constraints, ...usual])}>
      {t("addUsual")}
    </Button>
  )
  const verdictOf = new Map(plan.verdicts.map((verdict) => [verdict.constraintId, verdict]))
  return (
    <div className="grid gap-3">
      <InfeasibleNote plan={plan} />
      <Panel
        title={t("listTitle")}
        aside={t("count", { count: constraints.length })}
        actions={
          mayEdit ? (
            <>
              {usual.length > 0 && constraints.length > 0 ? addUsual : null}
              {add}
            </>
          ) : undefined
        }
      >
        {constraints.length === 0 ? (
          <EmptyState title={t("empty")} action={mayEdit ? addUsual : undefined}>
            {t("emptyText")}
          </EmptyState>
        ) : (
          <ol aria-label={t("listTitle")} className="m-0 list-none p-0">
            {constraints.map((constraint, index) => (
              <ConstraintRow
                key={constraint.id}
                map={map}
                plan={plan}
                constraint={constraint}
                number={index + 1}
                verdict={verdictOf.get(constraint.id)}
                mayEdit={mayEdit}
                busy={busy}
                onSwitch={(active) =>
                  keep(constraints.map((other) => (other.id === constraint.id ? { ...other, active } : other)))
                }
                onEdit={() => setOpen({ constraint, number: index + 1 })}
                onRemove={() => keep(constraints.filter((other) => other.id !== constraint.id))}
              />
            ))}
          </ol>
        )}
      </Panel>
      {open ? (
        <ConstraintDialog
          key={`${newId}-${open.constraint.id}`}
          plan={plan}
          start={open.constraint}
          number={open.number}
          busy={busy}
          onClose={() => setOpen(null)}
          onSave={(saved) => keep(withOne(constraints, saved, open.number === null))}
        />
      ) : null}
    </div>
  )
}
