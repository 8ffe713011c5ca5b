import { useEffect, useRef } from "react"
import { readCode } from "./read-code"

/** A code that stays before the camera is one scan until it was gone for so long (milliseconds). */
const SAME_SCAN = 2500

/** The picture of the camera, which is searched for QR codes. */
export function LiveCamera({ onScan, onFail }: { onScan: (text: string) => void; onFail: () => void }) {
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
