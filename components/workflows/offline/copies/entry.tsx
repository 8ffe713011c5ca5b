import { useTranslations } from "next-intl"
import { type FormEvent, useRef, useState } from "react"
import { LiveCamera } from "@/components/day/check-in/live-camera"
import { readPhoto } from "@/components/day/check-in/read-code"
import { useScanner } from "@/components/day/check-in/use-scanner"
import { TextField } from "@/components/ui/field"
import { ThumbButton } from "@/components/ui/thumb-button"
import type { Desk } from "./use-desk"

/** The three ways to enter one copy: its number, a hand scanner, and the camera or a photograph where the browser gives none. */
export function CopyEntry({ desk }: { desk: Desk }) {
  const t = useTranslations("materials")
  const [camera, setCamera] = useState<"off" | "on" | "none">(navigator.mediaDevices ? "off" : "none")
  const [number, setNumber] = useState("")
  const [by, setBy] = useState("")
  const photo = useRef<HTMLInputElement>(null)
  const isBack = desk.direction === "back"
  const scan = (text: string | undefined): void => {
    desk.scan(text, isBack ? by.trim() : "")
    setNumber("")
    setBy("")
  }
  useScanner(scan)
  const submit = (event: FormEvent): void => {
    event.preventDefault()
    scan(number)
  }
  const takePhoto = async (input: HTMLInputElement): Promise<void> => {
    const file = input.files?.[0]
    if (file) scan(await readPhoto(file))
    input.value = ""
  }
  return (
    <>
      {camera === "on" ? <LiveCamera onScan={scan} onFail={() => setCamera("none")} /> : null}
      <form data-takes-codes onSubmit={submit} className="flex items-end gap-2">
        <TextField
          label={t("column.copy")}
          value={number}
          onChange={({ target }) => setNumber(target.value)}
          inputMode="numeric"
          autoComplete="off"
          required
          maxLength={40}
          className="flex-1"
        />
        {isBack ? (
          <TextField
            label={t("desk.by")}
            value={by}
            onChange={({ target }) => setBy(target.value)}
            autoComplete="off"
            maxLength={40}
            className="flex-1"
          />
        ) : null}
        <ThumbButton type="submit">{t(`desk.direction.${desk.direction}`)}</ThumbButton>
      </form>
      <input
        ref={photo}
        hidden
        type="file"
        accept="image/*"
        capture="environment"
        onChange={({ target }) => takePhoto(target)}
      />
      <ThumbButton
        strong={camera !== "on"}
        onClick={() => (camera === "none" ? photo.current?.click() : setCamera(camera === "on" ? "off" : "on"))}
      >
        {camera === "on" ? t("desk.stopCamera") : t(`desk.${camera === "none" ? "photo" : "scan"}.${desk.direction}`)}
      </ThumbButton>
    </>
  )
}
