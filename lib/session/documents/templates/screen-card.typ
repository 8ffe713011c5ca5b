#import "page.typ": *
#import "name-cards.typ": card-front
// One face of a name card, for an electronic one. Without a card it is blank.
#let draw(data) = {
  let height = data.sheet.height * 1mm
  set page(width: data.sheet.width * 1mm, height: height, margin: 0mm, fill: rgb(data.ground.fill))
  set text(cjk-latin-spacing: none, font: serif, fallback: false, weight: "bold", fill: rgb(data.ground.ink), lang: "zh")
  if data.card == none { box() } else { card-front(data.card, height) }
}
