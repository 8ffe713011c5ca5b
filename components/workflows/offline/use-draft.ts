import { useState } from "react"

function kept(key: string): string {
  try {
    return sessionStorage.getItem(key) ?? ""
  } catch {
    // The browser may refuse its storage.
    return ""
  }
}

/** A text that the tab keeps at every key, so that it is there after a reload. `name` tells it from the page's other texts. */
export function useDraft(name: string): [text: string, type: (text: string) => void] {
  const key = `${location.pathname} ${name}`
  const [typed, setTyped] = useState<{ key: string; text: string } | null>(null)
  const type = (text: string): void => {
    setTyped({ key, text })
    try {
      if (text === "") sessionStorage.removeItem(key)
      else sessionStorage.setItem(key, text)
    } catch {
      // It then lasts as long as the page.
    }
  }
  return [typed?.key === key ? typed.text : kept(key), type]
}
