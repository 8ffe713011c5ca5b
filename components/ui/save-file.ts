import { downloadName } from "@/lib/kernel/download-name"

/** Lets the browser save what a page has made. */
export function saveFile(name: string, content: Blob): void {
  const link = document.createElement("a")
  link.href = URL.createObjectURL(content)
  link.download = downloadName(name)
  link.click()
  URL.revokeObjectURL(link.href)
}

/** Saves a fetched file under the ASCII name that the server gave it. Browsers keep a large Blob on disk. */
export async function saveResponse(response: Response): Promise<void> {
  const [, name = ""] = /filename="(.+?)"/.exec(response.headers.get("Content-Disposition") ?? "") ?? []
  saveFile(name, await response.blob())
}
