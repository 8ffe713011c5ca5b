"use client"

import type { ReactNode } from "react"
import { type ListViewState, useServerView } from "./use-list-view"

type Props = {
  change: ListViewState["change"]
  /** Leaves the address as it is while a field is invalid, as a year is until it has been typed to its end. */
  whenValid?: boolean
  children: ReactNode
}

/** Hands the values of its fields to `change`, by their names, whenever one of them changes. */
export function Filters({ change, whenValid, children }: Props): ReactNode {
  const apply = (form: HTMLFormElement): void => {
    if (whenValid && !form.checkValidity()) return
    const names = [...form.querySelectorAll<HTMLInputElement>("[name]")].map(({ name }) => name)
    const values = new FormData(form)
    change(Object.fromEntries(names.map((name) => [name, String(values.get(name) ?? "")])))
  }
  return (
    <form
      className="flex flex-wrap items-end gap-x-3 gap-y-2"
      onChange={({ currentTarget }) => apply(currentTarget)}
      onSubmit={(event) => event.preventDefault()}
    >
      {children}
    </form>
  )
}

/** Fields that choose what a whole page shows, such as its year. They work as the `filters` of a list do. */
export function PageFilters({ children }: { children: ReactNode }): ReactNode {
  const { change } = useServerView("")
  return (
    <Filters whenValid change={change}>
      {children}
    </Filters>
  )
}
