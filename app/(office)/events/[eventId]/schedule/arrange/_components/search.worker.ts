import "@/components/ui/old-browser"
import { searchLoop } from "./search-loop"
import type { ArrangeInput } from "./types"

const ask = searchLoop((news) => postMessage(news), { slice: 60, pause: 0 })
addEventListener("message", (event: MessageEvent<ArrangeInput>) => ask(event.data))
