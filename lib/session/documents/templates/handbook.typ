#import "page.typ": *
// Pages as lib/workflows/handbook/rules/layout.ts has broken them: one to an A5 sheet, or two to an A4 sheet.
#let run(one, pitch) = {
  let look = one.at("look", default: "")
  let side = if look in ("title", "centre") { center } else if look == "right" { right } else { left }
  set text(size: one.size * 1pt, top-edge: pitch * 0.74, bottom-edge: pitch * -0.26)
  set text(weight: "bold") if look in ("bold", "title")
  set text(font: serif) if look == "title"
  // An empty line keeps its height, and no line is broken again.
  let lines = one.lines.map(line => {
    let words = if line == "" { "\u{a0}" } else { line.replace(" ", "\u{a0}") }
    if is-right-to-left(words) { text(dir: rtl, words) } else { words }
  })
  let spare = if side == left { 20mm } else { 0mm }
  place(dx: one.x * 1mm, dy: one.y * 1mm, block(width: one.width * 1mm + spare, align(side, lines.join(linebreak()))))
}

// The number at the top, and the name downwards below it.
#let seat(one) = place(dx: one.x * 1mm, dy: one.y * 1mm, block(width: one.width * 1mm, height: one.height * 1mm, fill: rgb(one.fill), stroke: 0.3pt + rgb("#a8a193"), inset: (top: 0.5mm), {
  set align(center)
  set text(top-edge: 0.88em, bottom-edge: -0.12em)
  text(size: 5.5pt, fill: soft, one.label)
  for sign in one.name.clusters() { linebreak() + text(size: calc.min(8pt, one.width * 0.8mm), sign) }
}))

#let leaf(one, data) = block(width: 148.5mm, height: 210mm, {
  let head = data.head
  if head.draft != "" { place(center + horizon, rotate(-35deg, text(weight: "bold", size: 80pt, fill: rgb("#b3261e1c"), head.draft))) }
  for each in one.runs { run(each, data.pitch * 1mm) }
  for each in one.seats { seat(each) }
  if one.rules.len() > 0 {
    place(curve(stroke: 0.3pt + rgb("#a8a193"), ..one.rules.map(((x, y, width)) => (curve.move((x * 1mm, y * 1mm)), curve.line(((x + width) * 1mm, y * 1mm)))).flatten()))
  }
  // The number stands on the outer side.
  let (number-side, stamp-side) = if calc.odd(one.number) { (right, left) } else { (left, right) }
  let in-foot(side, words) = place(dx: 14mm, dy: 197mm, block(width: 120mm, align(side, words)))
  in-foot(stamp-side, text(size: 7.5pt, fill: soft, head.stamp))
  if one.number > 1 { in-foot(number-side, text(size: 9pt, str(one.number))) }
})

#let draw(data) = {
  set document(title: data.head.title, author: data.head.author)
  // Half Letter is narrower than A5, so the same pages are a little smaller on it.
  let (width, height) = if on-letter { (139.7mm, 215.9mm) } else { (148.5mm, 210mm) }
  let fitted(body) = if on-letter { move(dy: 9mm, scale(width / 148.5mm * 100%, origin: top + left, body)) } else { body }
  set text(features: ("pwid",)) if data.head.lang != "zh"
  set page(width: data.abreast * width, height: height, margin: 0mm)
  set text(cjk-latin-spacing: none, font: sans, fallback: false, fill: ink, lang: data.head.lang, overhang: false)
  set par(leading: 0pt, linebreaks: "simple")
  for side in data.sides {
    page(for (at, one) in side.enumerate() { if one != none { place(dx: at * width, fitted(leaf(one, data))) } })
  }
}
