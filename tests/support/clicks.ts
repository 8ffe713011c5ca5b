import type { Page } from "playwright-core"

/**
 * Lets the browser count what a user does to get on: every click, and every Enter that stands for one. Typing is not counted.
 * Returns the function that tells the count so far. It holds for the pages that this one goes on to.
 */
export async function countClicks(page: Page): Promise<() => Promise<number>> {
  const listen = (): void => {
    const count = (): void => sessionStorage.setItem("clicks", String(Number(sessionStorage.getItem("clicks")) + 1))
    addEventListener("pointerdown", count, true)
    addEventListener("keydown", ({ key }) => key === "Enter" && count(), true)
  }
  await page.addInitScript(listen)
  await page.evaluate(listen)
  return () => page.evaluate(() => Number(sessionStorage.getItem("clicks")))
}

/** Like `countClicks`, but a field counts too: once for each field that is typed into without a click on it. */
export async function countClicksAndFields(page: Page): Promise<() => Promise<number>> {
  const listen = (): void => {
    let counted: EventTarget | null = null
    addEventListener(
      "pointerdown",
      ({ target }) => {
        counted = target
      },
      true,
    )
    addEventListener(
      "input",
      ({ target }) => {
        const isTicked = target instanceof HTMLInputElement && ["checkbox", "radio", "file"].includes(target.type)
        if (target !== counted && !isTicked)
          sessionStorage.setItem("clicks", String(Number(sessionStorage.getItem("clicks")) + 1))
        counted = target
      },
      true,
    )
  }
  await page.addInitScript(listen)
  await page.evaluate(listen)
  return countClicks(page)
}
