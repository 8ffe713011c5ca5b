// Attendees' pages load this file too, so it imports nothing of Base UI. They have no `ToastList`, and show no toasts.

/** An action offered with a message, e.g. undo. */
type Offer = { label: string; onSelect: () => void }
type Tell = (text: string, tone?: "done" | "refused", offer?: Offer) => void

const lists = new Set<Tell>()

const tell: Tell = (...toast) => {
  for (const show of lists) show(...toast)
}

/** Shows a message at the bottom of the screen and reads it to screen readers. Refusals stay until the next button, link or form is used. */
export const useToast = (): Tell => tell

/** Passes every toast to `show`, until the returned function is called. */
export function subscribeToToasts(show: Tell): () => void {
  lists.add(show)
  return () => void lists.delete(show)
}
