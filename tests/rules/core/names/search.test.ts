import { describe, expect, it } from "vitest"
import { missingGlyphs } from "@/lib/core/names/rules/glyphs"
import { matchesKey } from "@/lib/core/names/rules/search"
import { pinyinInitials, searchKeyOf } from "@/lib/core/names/rules/search-key"

describe("search by pinyin", () => {
  it.each([
    ["欧阳志远", "oyzy"],
    ["单于飞", "cyf"],
    ["单雄", "sx"],
    ["仇英", "qy"],
    ["解宁", "xn"],
    ["曾建华", "zjh"],
    ["区丽", "ol"],
    ["翟伟", "zw"],
    ["查相", "zx"],
    ["任雅杰", "ryj"],
    ["盖平", "gp"],
    ["万俟兰", "mql"],
    ["阿依古丽·买买提", "ayglmmt"],
    ["种国强", "cgq"],
    ["贠涛", "yt"],
    ["秘静", "bj"],
    ["藏青", "zq"],
    ["重阳", "cy"],
    ["祭雪", "zx"],
    ["洗星海", "xxh"],
    ["黑玉", "hy"],
    ["翟伟", "dw"],
    ["那英", "ny"],
    ["么红", "yh"],
    ["费孝", "bx"],
    ["虎林", "ml"],
    ["葛\u{E0100}明", "gm"],
  ])("%s has the initials %s", (name, initials) => expect(pinyinInitials(name)).toContain(initials))

  it.each([
    ["欧阳志远", "oyz", true],
    ["欧阳志远", "OYZY", true],
    ["欧阳志远", "ouyangzhi", true],
    ["欧阳志远", "阳志", true],
    ["欧阳志远", "zy", false],
    ["欧阳志远", "欧远", false],
    ["查相", "zhax", true],
    ["查相", "chax", true],
    ["单雄", "shan", true],
    ["吕平", "lvp", true],
    ["吕平", "lü", true],
    ["阿依古丽·买买提", "丽·买", true],
    ["阿依古丽·买买提", "丽・买", true],
    ["阿依古丽・买买提", "丽.买", true],
    ["John Smith", "john s", true],
    ["Anna Müller", "muller", true],
    ["Anna Müller", "Müller", true],
    ["Anna Mu\u0308ller", "müller", true],
    ["O’Brien Mary", "o'brien", true],
    ["O’Brien Mary", "OBrien", true],
    ["José María de la Cruz Fernández", "fernandez", true],
    ["Đặng Văn Ñandú", "dang van nandu", true],
    ["Nguyễn Thị Minh Khai", "nguyen thi", true],
    ["Ｊｏｈｎ　Smith", "john", true],
    ["王小明", "ｗｘｍ", true],
    ["王小明", "ＷＸＭ", true],
    ["王小明", "wang xiao", true],
    ["王小明", "王小明（一中）", true],
    ["王小明", "王小明（", true],
    ["王小明", "王\u200E小明", true],
    ["王小明", "王 小 明", true],
    ["葛\u{E0100}明", "葛明", true],
    ["葛明", "葛\u{E0100}明", true],
    ["\uF9B5一", "例一", true],
    ["种国强", "chongguo", true],
    ["种国强", "zhongguo", true],
    ["黑玉", "heyu", true],
    ["洗明", "xian", true],
    ["吕平", "lu:p", true],
    ["吕平", "lup", false],
    ["王伟", "", true],
    ["王伟", "  ", true],
  ])("%s is found by %j: %s", (name, query, found) => expect(matchesKey(searchKeyOf(name), query)).toBe(found))
})

describe("characters a font lacks", () => {
  const font = new Set([..."李王明·"].map((char) => char.codePointAt(0) ?? 0))
  it.each([
    ["李明", []],
    ["李䶮", ["䶮"]],
    ["王𬱖䶮䶮", ["𬱖", "䶮"]],
    ["王　明", []],
    ["王\u{E0100}明", []],
    ["\uF9E1明", []],
  ])("%s lacks %j", (text, missing) => expect(missingGlyphs(text, font)).toEqual(missing))
})
