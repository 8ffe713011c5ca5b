import { useTranslations } from "next-intl"
import { useEffect, useRef, useState } from "react"
import { TextField } from "@/components/ui/field"
import { ThumbButton } from "@/components/ui/thumb-button"
import { readCode, readPhoto } from "./read-code"
import type { DoorDesk } from "./use-door"

/** A code that stays before the camera is one scan until it was gone for so long (milliseconds). */
const SAME_SCAN = 2500

function LiveCamera({ onScan, onFail }: { onScan: (text: string) => void; onFail: () => void }) {
  const video = useRef<HTMLVideoElement>(null)
  const latest = useRef({ onScan, onFail })
  latest.current = { onScan, onFail }
  useEffect(() => {
    let watching = true
    let last = { text: "", at: 0 }
    const watch = async (stream: MediaStream) => {
      try {
        if (video.current) video.current.srcObject = stream
        while (watching && video.current) {
          const text = await readCode(video.current, video.current.videoWidth, video.current.videoHeight)
          if (text && (text !== last.text || performance.now() - last.at > SAME_SCAN)) latest.current.onScan(text)
          if (text) last = { text, at: performance.now() }
          await new Promise((resolve) => setTimeout(resolve, 120))
        }
      } finally {
        for (const track of stream.getTracks()) track.stop()
      }
    }
    navigator.mediaDevices
      .getUserMedia({ video: { facingMode: "environment", width: 1280 } })
      .then(watch)
      .catch(() => latest.current.onFail())
    return () => {
      watching = false
    }
  }, [])
  return <video ref={video} autoPlay muted playsInline className="h-44 w-full rounded-lg bg-ink object-cover md:h-80" />
}

/** The camera; a photograph where the browser gives none; a field for scanners that type only into one. */
export function ByCode({ desk }: { desk: DoorDesk }) {
  const t = useTranslations("checkIn")
  const [live, setLive] = useState(navigator.mediaDevices !== undefined)
  const photo = useRef<HTMLInputElement>(null)
  const take = async (input: HTMLInputElement) => {
    const file = input.files?.[0]
    if (file) desk.scan(await readPhoto(file))
    input.value = ""
  }
  return (
    <>
      {live ? (
        <LiveCamera onScan={desk.scan} onFail={() => setLive(false)} />
      ) : (
        <p className="m-0 text-ink-2">{t("noCamera")}</p>
      )}
      <input
        ref={photo}
        hidden
        type="file"
        accept="image/*"
        capture="environment"
        onChange={({ target }) => take(target)}
      />
      <form data-takes-codes className="flex items-end gap-2" action={(form) => desk.scan(String(form.get("code")))}>
        <TextField
          name="code"
          label={t("scannerField")}
          inputMode="none"
          autoComplete="off"
          required
          className="flex-1"
        />
        <ThumbButton strong={!live} onClick={() => photo.current?.click()}>
          {t("takePhoto")}
        </ThumbButton>
      </form>
    </>
  )
}
