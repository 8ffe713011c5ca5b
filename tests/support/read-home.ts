import { homeAnswer } from "@/app/_link/home/kept-page"
import { takeSeen } from "@/app/_link/home/seen"

/** Opens a tab of a home and reports it as read, as the page's script does after `age` milliseconds. Returns the HTML. */
export async function readHome(address: string, age = 0): Promise<string> {
  const url = new URL(address, "http://localhost")
  const html = await (await homeAnswer(url.pathname, new Request(url))).text()
  const seen = /data-seen="([^"]*)"/.exec(html)[1].replaceAll("&amp;", "&")
  await takeSeen(url.pathname, new Request(url, { method: "POST", body: `${seen}&age=${age}` }))
  return html
}
