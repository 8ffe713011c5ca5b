let unanswered = 0

function askBeforeLeaving(event: BeforeUnloadEvent): void {
  event.preventDefault()
  // Chromium before 119 asks only when this is set.
  event.returnValue = true
}

/** Next.js sends server actions one at a time, so a reload would drop those that wait behind another. The browser asks first. */
export async function guardQueue<T>(answer: Promise<T>): Promise<T> {
  if (++unanswered === 2) window.addEventListener("beforeunload", askBeforeLeaving)
  try {
    return await answer
  } finally {
    if (--unanswered === 1) window.removeEventListener("beforeunload", askBeforeLeaving)
  }
}
