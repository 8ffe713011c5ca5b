import QRCode from "qrcode"
import { test } from "vitest"
import { BEFORE_OPENING, doorSays, pairingCode, sampleOpening, scanWithGun } from "@/tests/journeys/steps/check-in"
import { pressButton, seeText } from "@/tests/journeys/steps/look"
import { expectPageConsole, openPage, PHONE, useBrowser } from "@/tests/support/browser"

useBrowser({ clock: BEFORE_OPENING })

test("a code before the camera is one scan, however long it stays", async () => {
  expectPageConsole(/401/)
  const { name, code } = (await sampleOpening()).deputy(0)
  const page = await openPage({ viewport: PHONE })
  await page.goto(`/check-in#code=${await pairingCode("东门")}`)
  // The camera films a canvas.
  await page.evaluate(
    async (src) => {
      const image = Object.assign(new Image(), { src })
      await image.decode()
      const canvas = Object.assign(document.createElement("canvas"), { width: 640, height: 480 })
      setInterval(() => canvas.getContext("2d")?.drawImage(image, 150, 80, 300, 300), 50)
      navigator.mediaDevices.getUserMedia = async () => canvas.captureStream()
    },
    await QRCode.toDataURL(code),
  )
  await pressButton(page, "扫码")
  await page.waitForFunction(() => (document.querySelector("video")?.currentTime ?? 0) > 3)
  await doorSays(page, new RegExp(`已签到.*${name}`))
})

test("without a service worker the page says so, and opens again from the browser's cache", async () => {
  expectPageConsole(/401|ERR_INTERNET_DISCONNECTED/)
  const { code } = (await sampleOpening()).deputy(1)
  const page = await openPage({ viewport: PHONE })
  // As on plain http.
  await page
    .context()
    .addInitScript("delete Navigator.prototype.serviceWorker; delete Navigator.prototype.mediaDevices")
  await page.goto(`/check-in?lang=zh-CN#code=${await pairingCode("西门")}`)
  await seeText(page, "断网时请保持本页打开")
  await page.context().setOffline(true)
  await scanWithGun(page, code)
  await doorSays(page, /待上传/)
  const again = await page.context().newPage()
  await page.close()
  await again.goto("/check-in?lang=zh-CN")
  await seeText(again, "离线 · 1 条待上传")
  await again.context().setOffline(false)
  await seeText(again, "在线 · 0 条待上传")
})
