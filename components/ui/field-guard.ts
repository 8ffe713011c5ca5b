// Stops a submission while one of its fields is invalid. It listens to the page's own events, so no form has to ask for it.

type Field = HTMLInputElement | HTMLSelectElement | HTMLTextAreaElement

/** What a button submits: the nearest of these around it. */
const SCOPE = "form, [role=dialog], [data-fields], main"
const INVALID = "input:invalid, select:invalid, textarea:invalid"
/** A calendar only fills the field beside it, and a hidden field could not be corrected. */
const NOT_SUBMITTED = "[form=none], [hidden] *"

const isBlank = (field: Field): boolean => field.value === "" && !field.validity.badInput

/** Opens the collapsed sections around a field, because the browser cannot focus it otherwise. Listens to `invalid`. */
export function revealField({ target }: Event): void {
  if (!(target instanceof Element)) return
  for (let fold = target.closest("details"); fold; fold = fold.parentElement?.closest("details") ?? null)
    fold.open = true
}

/**
 * True if the fields that belong with `origin` may be submitted. Otherwise focuses the first invalid one and says why.
 * An empty required field stops only a dialog's footer: any other button may have nothing to do with it.
 */
export function checkFields(origin: Element | null): boolean {
  const scope = origin?.closest(SCOPE)
  if (!origin || !scope) return true
  const isFooter = origin.closest("[data-dialog-footer]") !== null
  const invalid = [...scope.querySelectorAll<Field>(INVALID)].find((field) => {
    if (field.matches(NOT_SUBMITTED)) return false
    const isOwn = field.closest(SCOPE) === scope
    if (isBlank(field)) return isFooter && isOwn
    // A page's own buttons do not read its forms and search boxes.
    return !scope.matches("main") || (isOwn && !field.matches("[data-searches]"))
  })
  return invalid?.reportValidity() ?? true
}

/** Listens to `submit`, for forms with `noValidate`, and to `click`, for buttons and links with `data-submits`. */
export function stopInvalid(event: Event): void {
  const { target, type } = event
  if (!(target instanceof Element) || checkFields(type === "submit" ? target : target.closest("[data-submits]"))) return
  event.preventDefault()
  event.stopImmediatePropagation()
}
