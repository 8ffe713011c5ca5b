// The form in which a deputy writes a motion or a suggestion. It works without this script, which counts the characters, keeps the
// draft and shows similar items while they type. Served as written, to Chromium 90 and up.
let watched = null
let recount = () => {}

function watchWriting() {
  const writing = document.getElementById("writing")
  const form = writing?.closest("form")
  if (!form) return
  if (form === watched) return recount()
  watched = form
  const [length, kept, similar] = ["length", "kept", "similar"].map((id) => document.getElementById(id))
  /** Milliseconds without a key before the server is asked, and between two questions: a link may send 30 forms a minute. */
  const PAUSE = 800
  const APART = 4000
  let timer = 0
  let askedAt = 0
  let asking = null
  let isUnsaved = false

  function say(line, text, isProblem) {
    line.textContent = text
    line.className = isProblem ? "m-0 font-semibold text-seal" : "m-0"
  }

  function count() {
    const parts = ["cause", "grounds", "plan"].map((name) => form.elements.namedItem(name)?.value.trim() ?? "")
    const characters = Array.from(parts.join("")).length
    say(length, writing.dataset.length.replace("{length}", characters), characters > Number(writing.dataset.most))
  }

  const fields = () => new URLSearchParams(new FormData(form))
  const isTooLarge = () => fields().toString().length > Number(writing.dataset.largest) - 100

  async function keep() {
    if (isTooLarge()) return say(kept, writing.dataset.tooLong, true)
    askedAt = Date.now()
    const sent = fields().toString()
    try {
      const body = new URLSearchParams(`${sent}&then=type`)
      const answer = await (await fetch(form.getAttribute("action"), { method: "POST", body })).json()
      if (answer.similar !== null) similar.innerHTML = answer.similar
      say(kept, answer.refused ?? answer.kept, answer.refused)
      if (answer.refused) return
      isUnsaved = sent !== fields().toString()
      if (!isUnsaved) form.dispatchEvent(new Event("texts-saved", { bubbles: true }))
      form.elements.namedItem("seen").value = answer.seen
    } catch {
      say(kept, writing.dataset.notKept, true)
    }
  }

  function keepSoon() {
    clearTimeout(timer)
    timer = setTimeout(
      () => {
        if (asking) return keepSoon()
        asking = keep().then(() => {
          asking = null
        })
      },
      Math.max(PAUSE, askedAt + APART - Date.now()),
    )
  }

  form.addEventListener("input", ({ target }) => {
    if (target.name === "invited") return
    isUnsaved = true
    count()
    keepSoon()
  })

  // The form must carry the mark of what was last kept, so a press waits a moment for the answer that is on its way.
  form.addEventListener("click", (event) => {
    const button = event.target.closest("[type=submit]")
    if (!button || !asking) return
    event.preventDefault()
    clearTimeout(timer)
    Promise.race([asking, new Promise((done) => setTimeout(done, 1500))]).then(() => {
      asking = null
      button.click()
    })
  })

  form.addEventListener("submit", (event) => {
    clearTimeout(timer)
    isUnsaved = isTooLarge()
    if (!isUnsaved) return
    event.preventDefault()
    say(kept, writing.dataset.tooLong, true)
    kept.scrollIntoView({ block: "center" })
  })

  window.addEventListener("beforeunload", (event) => {
    if (!isUnsaved || !form.isConnected) return
    event.preventDefault()
    event.returnValue = ""
  })
  // What the tab has given back is not on the server yet.
  recount = () => {
    isUnsaved = [...form.querySelectorAll("textarea")].some(({ value, defaultValue }) => value !== defaultValue)
    count()
  }
  recount()
}

// From app/_link/script.js: what was typed has been put back, perhaps into a new form.
document.addEventListener("forms-ready", watchWriting)

// The script stands in the head of the page, and may run before the form is there.
if (document.readyState === "loading") document.addEventListener("DOMContentLoaded", watchWriting)
else watchWriting()
