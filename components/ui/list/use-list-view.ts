"use client"

import { usePathname, useRouter, useSearchParams } from "next/navigation"
import { useEffect, useRef, useState, useTransition } from "react"
import { useAddressChoice } from "../use-address-choice"

/** `sort`: the id of a column, with "-" before it for descending order; "" for the list's own order. */
export type ListView = { readonly q: string; readonly sort: string; readonly page: number }

/** `change` also takes the values of a page's own filters, by their parameter. Any change but of the page leads to the first page. */
export type ListViewState = {
  readonly view: ListView
  readonly change: (next: Readonly<Record<string, string | number>>) => void
  readonly busy: boolean
}

/** The view of a list whose rows are all in the browser. It stands in the address under `<name>.q`, `.sort` and `.page`. */
export function useOwnView(name: string, opensAt: Partial<ListView> = {}): ListViewState {
  const [q, setQ] = useAddressChoice<string>(`${name}.q`, opensAt.q ?? "")
  const [sort, setSort] = useAddressChoice<string>(`${name}.sort`, opensAt.sort ?? "")
  const [page, setPage] = useAddressChoice<string>(`${name}.page`, String(opensAt.page ?? 1))
  const change: ListViewState["change"] = (next) => {
    setQ(String(next.q ?? q))
    setSort(String(next.sort ?? sort))
    setPage(String(next.page ?? 1))
  }
  return { view: { q, sort, page: Math.max(1, Math.trunc(Number(page)) || 1) }, change, busy: false }
}

/** The server is asked after this pause in typing (milliseconds). */
const PAUSE = 200

/** The view of a list that the server filters, sorts and pages by the parameters `sort`, `page` and `queryName` of the address. */
export function useServerView(queryName: string): ListViewState {
  const router = useRouter()
  const path = usePathname()
  const current = useSearchParams()
  const [busy, start] = useTransition()
  const shownQuery = current.get(queryName) ?? ""
  /** What was chosen and has not arrived in the address yet. */
  const [waiting, setWaiting] = useState<Readonly<Record<string, string>>>({})
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined)
  useEffect(() => () => clearTimeout(timer.current), [])
  const change: ListViewState["change"] = ({ q, ...others }) => {
    const next = { ...waiting, page: "", ...others, ...(q === undefined ? {} : { [queryName]: q }) }
    const chosen = Object.fromEntries(Object.entries(next).map(([name, value]) => [name, String(value)]))
    setWaiting(chosen)
    const go = (): void =>
      start(() => {
        const parameters = new URLSearchParams(window.location.search)
        for (const [name, value] of Object.entries(chosen))
          if (value === "") parameters.delete(name)
          else parameters.set(name, value)
        router.replace(`${path}?${parameters}`.replace(/\?$/, ""), { scroll: false })
        setWaiting((latest) => (latest === chosen ? {} : latest))
      })
    clearTimeout(timer.current)
    if (q === undefined) go()
    else timer.current = setTimeout(go, PAUSE)
  }
  const view = {
    q: waiting[queryName] ?? shownQuery,
    sort: current.get("sort") ?? "",
    page: Number(current.get("page")) || 1,
  }
  return { view, change, busy }
}
