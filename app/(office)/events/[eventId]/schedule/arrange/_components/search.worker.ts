import { type OfficeProfile, setOfficeProfile } from "@/lib/kernel/office-profile"
import "@/components/ui/old-browser"
import { searchLoop } from "./search-loop"
import type { ArrangeInput } from "./types"

const ask = searchLoop((news) => postMessage(news), { slice: 60, pause: 0 })
addEventListener("message", ({ data }: MessageEvent<ArrangeInput | { kind: "profile"; profile: OfficeProfile }>) =>
  data.kind === "profile" ? setOfficeProfile(data.profile) : ask(data),
)
