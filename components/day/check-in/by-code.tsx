import { useTranslations } from "next-intl"
import { useRef, useState } from "react"
import { TextField } from "@/components/ui/field"
import { ThumbButton } from "@/components/ui/thumb-button"
import { LiveCamera } from "./live-camera"
import { readPhoto } from "./read-code"
import type { DoorDesk } from "./use-door"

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
