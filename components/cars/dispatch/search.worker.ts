import "@/components/ui/old-browser"
import { type SearchInput, searchLoop } from "./search-loop"

const ask = searchLoop((news) => postMessage(news), { slice: 80, pause: 0 })
addEventListener("message", (event: MessageEvent<SearchInput>) => ask(event.data))
