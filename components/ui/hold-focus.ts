/**
 * Remembers where the focus is. Calling the result afterwards gives it back if it was lost because what had it was disabled
 * or has disappeared: to the same thing, or to the nearest part of the page around it that is left.
 */
export function holdFocus(): () => void {
  const around: HTMLElement[] = []
  let at = document.activeElement
  while (at instanceof HTMLElement && at !== document.body) {
    around.push(at)
    at = at.parentElement
  }
  return () => {
    if (around.length === 0 || (document.activeElement && document.activeElement !== document.body)) return
    const left = around.find((element) => element.isConnected) ?? document.querySelector("main")
    if (left) focusOn(left)
  }
}

/** Gives the focus to a part of the page that is no control, without drawing a frame around it. */
export function focusOn(part: HTMLElement): void {
  if (part.tabIndex < 0 && !part.hasAttribute("tabindex")) {
    part.tabIndex = -1
    part.style.outline = "none"
  }
  part.focus({ preventScroll: true })
}
