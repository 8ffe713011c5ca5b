import { type ReportFault, shorten, Unreadable } from "../programme"
import type { ContentLine } from "./content-lines"

export type Component = { name: string; line: number; lines: ContentLine[]; children: Component[] }

/** VCALENDAR > VEVENT > VALARM is the deepest valid nesting. */
const DEEPEST = 8

/**
 * The components of a file. Reports BEGIN and END that do not match. A component without its END is left out, because
 * nobody knows what it lacks; entries that follow inside it are kept.
 */
export function componentsOf(lines: readonly ContentLine[], tell: ReportFault): Component[] {
  const roots: Component[] = []
  const stack: Component[] = []
  const drop = (component: Component): void => {
    const siblings = stack.at(-1)?.children ?? roots
    const inside = component.children.filter(({ name }) => name === component.name)
    siblings.splice(siblings.indexOf(component), 1, ...inside)
  }
  for (const content of lines) {
    const name = content.value.trim().toUpperCase()
    const open = stack.at(-1)
    if (content.name === "BEGIN") {
      if (stack.length >= DEEPEST)
        throw new Unreadable({ line: content.line, code: "too_deep", data: { most: DEEPEST } })
      const component: Component = { name, line: content.line, lines: [], children: [] }
      ;(open ? open.children : roots).push(component)
      stack.push(component)
    } else if (content.name === "END") {
      if (open?.name !== name) tell(content.line, "ics_broken")
      if (!stack.some((outer) => outer.name === name)) continue
      for (let closed = stack.pop(); closed && closed.name !== name; closed = stack.pop()) drop(closed)
    } else if (open) open.lines.push(content)
    else tell(content.line, "not_a_calendar", { text: shorten(content.name, 20) })
  }
  const unclosed = stack.at(-1)
  if (unclosed) tell(unclosed.line, "ics_broken")
  for (let open = stack.pop(); open; open = stack.pop()) if (open.name !== "VCALENDAR") drop(open)
  return roots
}

/** The first property with this name. */
export const property = ({ lines }: Component, name: string): ContentLine | undefined =>
  lines.find((line) => line.name === name)
export const properties = ({ lines }: Component, name: string): ContentLine[] =>
  lines.filter((line) => line.name === name)
