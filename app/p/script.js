// All the script a delegate's pages have. They can be read and answered without it. Served as written, to Chromium 90 and up.
const { page, rareFont } = document.currentScript.dataset

/** Says above a form's fields why it was not taken. What was typed stays, and the same button tries again. */
function showProblem(form, text) {
  const line = document.createElement("p")
  line.setAttribute("role", "alert")
  line.className = "mt-0 mb-2 rounded-md border border-seal bg-seal-soft px-3 py-[0.5em] text-[0.95em]"
  const mark = document.createElement("span")
  mark.setAttribute("aria-hidden", "true")
  mark.textContent = "● "
  line.append(mark, text)
  form.prepend(line)
}

async function post(form) {
  const upload = form.querySelector("[type=file]")
  if (upload?.files[0]?.size > upload?.dataset.limitMb * 2 ** 20) return { refused: upload.dataset.tooBig }
  const body = upload ? new FormData(form) : new URLSearchParams(new FormData(form))
  const response = await fetch(form.action, { method: "POST", headers: { Accept: "application/json" }, body })
  // The page explains a link that has been withdrawn.
  if (response.status === 404) return { location: page }
  // A form that is too large, or meets no database, is refused with one sentence.
  return response.headers.get("Content-Type")?.startsWith("text/plain")
    ? { refused: await response.text() }
    : response.json()
}

document.addEventListener("submit", async (event) => {
  const form = event.target
  const { failed } = form.dataset
  if (failed === undefined) return
  event.preventDefault()
  if (form.hasAttribute("aria-busy")) return
  form.setAttribute("aria-busy", "true")
  form.querySelector("[role=alert]")?.remove()
  const reply = await post(form).catch(() => ({}))
  if (reply.location) return window.location.replace(reply.location)
  form.removeAttribute("aria-busy")
  showProblem(form, reply.refused ?? failed)
})

const shownPage = () => Number(document.querySelector("[data-shown]").textContent)
const atPage = (address, number) => address.replace(/([?&]page=)\d+/, `$1${number}`)

/** Turns to a page of a paper by asking for its picture alone. False when a note is concerned, which needs the whole page. */
function turnTo(number) {
  const paper = document.querySelector("img[data-pages]")
  const { pages, noted } = paper.dataset
  const note = document.querySelector("textarea[name=text]")
  if (note.value !== "" || [number, shownPage()].some((each) => noted.split(",").includes(`${each}`))) return false
  const address = `${location.pathname}?page=${number}`
  // The whole page explains a paper that has closed.
  paper.onerror = () => location.replace(address)
  paper.src = atPage(paper.src, number)
  paper.alt = paper.alt.replace(/\d+/, number)
  paper.scrollIntoView()
  document.querySelector("[data-shown]").textContent = number
  for (const field of document.querySelectorAll("[name=page]")) field.value = number
  for (const form of document.querySelectorAll("form[action]")) form.action = atPage(form.action, number)
  for (const link of document.querySelectorAll("[data-turn]")) {
    const to = number + Number(link.dataset.turn)
    link.href = atPage(link.href, to)
    link.classList.toggle("invisible", to < 1 || to > pages)
  }
  history.replaceState(null, "", address)
  return true
}

document.addEventListener("click", (event) => {
  const { turn } = event.target.dataset
  if (turn && turnTo(shownPage() + Number(turn))) event.preventDefault()
})
document.addEventListener("submit", (event) => {
  const form = event.target
  if (form.dataset.goTo && turnTo(form.elements.page.valueAsNumber)) event.preventDefault()
})

// Characters of names that phones may lack. Added now, so that the rules of their font do not hold up the page.
document.head.append(Object.assign(document.createElement("link"), { rel: "stylesheet", href: rareFont }))

// A copy for places without a connection (public/own-page.js). Browsers refuse it on plain http and in private windows.
navigator.serviceWorker?.register("/own-page.js", { scope: page }).catch(() => {})
