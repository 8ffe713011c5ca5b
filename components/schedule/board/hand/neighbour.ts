/** How much a step off the arrow's line counts against a meeting, compared with a step along it. */
const ASIDE = 20

/** The meeting reached by an arrow key: the nearest on screen in that direction, and preferably in line with this one. */
export function neighbour(root: HTMLElement, from: HTMLElement, key: string): HTMLElement | null {
  const sideways = key === "ArrowLeft" || key === "ArrowRight"
  const sign = key === "ArrowLeft" || key === "ArrowUp" ? -1 : 1
  const [along, end, low, high] = sideways
    ? (["left", "right", "top", "bottom"] as const)
    : (["top", "bottom", "left", "right"] as const)
  const origin = from.getBoundingClientRect()
  let best: { element: HTMLElement; far: number } | null = null
  for (const element of root.querySelectorAll<HTMLElement>("[data-meeting]")) {
    const there = element.getBoundingClientRect()
    const ahead = sign * (there[along] - origin[along])
    if (element.dataset.meeting === from.dataset.meeting || there[end] === there[along] || ahead < 1) continue
    const gap = Math.max(0, there[low] - origin[high] + 1, origin[low] - there[high] + 1)
    const far = ahead + (gap > 0 ? (gap + 100) * ASIDE : 0) + Math.abs(there[low] - origin[low]) / ASIDE
    if (!best || far < best.far) best = { element, far }
  }
  return best?.element ?? null
}
