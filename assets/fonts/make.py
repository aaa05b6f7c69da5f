#!/usr/bin/python3
"""Makes the fonts that are built into the window.

    assets/fonts/make.py

needs Go and, of Debian, python3-fonttools, python3-pil and fonts-noto-core. The
sources are Noto fonts by Google, under the SIL Open Font License (OFL.txt), as
are the fonts made from them:

  text.ttf, text-bold.ttf  Noto Sans with Hebrew, Arabic, Thai and symbols in one font.
                           The toolkit cuts text where the font changes, and
                           knows no order of what it cut. With some systems' Thai fonts it
                           draws a tone mark on top of its vowel.
  emoji.ttf                Noto Color Emoji, in smaller pictures.
"""
import io
import json
import pathlib
import subprocess
import tempfile

from fontTools import merge, subset
from fontTools.ttLib import TTFont, newTable
from fontTools.ttLib.tables import otTables
from fontTools.ttLib.tables._g_l_y_f import Glyph
from fontTools.ttLib.tables.ttProgram import Program
from PIL import Image

HERE = pathlib.Path(__file__).parent
NOTO = pathlib.Path("/usr/share/fonts/truetype/noto")
EMOJI_MODULE = "eliasnaur.com/font@v0.0.0-20230308162249-dd43949cb42d"

# Symbols people write: arrows, mathematics, keys, boxes, shapes, stars and ticks.
SYMBOLS = range(0x2190, 0x27F0)
# Arrows stay letters. Of the other symbols, those that are emoji are drawn as such.
ARROWS = range(0x2190, 0x2200)

# The largest emoji is drawn at 36 pixels; dense screens enlarge it a little.
EMOJI_PIXELS = 56
EMOJI_COLORS = 64


def emoji_source():
    out = subprocess.run(["go", "mod", "download", "-json", EMOJI_MODULE], check=True, capture_output=True, cwd="/")
    return TTFont(json.loads(out.stdout)["Dir"] + "/noto/emoji/color/NotoColorEmoji.ttf")


def part(name, letters=None):
    """A font without instructions for old screens, of which only some letters are kept."""
    font = TTFont(NOTO / name)
    if letters is not None:
        chosen = subset.Subsetter(subset.Options(layout_features=[], notdef_outline=True))
        chosen.populate(unicodes=letters)
        chosen.subset(font)
    for table in ("fpgm", "prep", "cvt ", "TTFA", "MATH", "gasp", "STAT", "DSIG", "vhea", "vmtx"):
        if table in font:
            del font[table]
    for name in font["glyf"].keys():
        glyph = font["glyf"][name]
        if hasattr(glyph, "program"):
            glyph.program = Program()
            glyph.program.fromBytecode(b"")
    return font


def make_text(style, out, emoji):
    """Joins the fonts of a style. Each letter comes from the first that has it."""
    parts = [part(f"NotoSans{script}-{style}.ttf") for script in ("", "Hebrew", "Arabic", "Thai")]
    have = set().union(*(p.getBestCmap() for p in parts))
    wanted = {c for c in SYMBOLS if c in ARROWS or c not in emoji} - have
    for name in ("NotoSansMath-Regular.ttf", f"NotoSansSymbols-{style}.ttf", "NotoSansSymbols2-Regular.ttf"):
        found = wanted & set(TTFont(NOTO / name).getBestCmap())
        parts.append(part(name, found))
        wanted -= found
    with tempfile.TemporaryDirectory() as folder:
        files = [f"{folder}/{i}.ttf" for i in range(len(parts))]
        for font, file in zip(parts, files):
            font.save(file)
        font = merge.Merger().merge(files)
    set_height(font, 1069, 293)
    font.save(HERE / out)


def set_height(font, ascent, descent):
    head, os2 = font["hhea"], font["OS/2"]
    head.ascent, head.descent, head.lineGap = ascent, -descent, 0
    os2.sTypoAscender, os2.sTypoDescender, os2.sTypoLineGap = ascent, -descent, 0
    os2.usWinAscent, os2.usWinDescent = ascent, descent


def make_emoji(font, out):
    letters = font.getBestCmap()
    font["hmtx"].metrics[letters[ord(" ")]] = (round(0.26 * font["head"].unitsPerEm), 0)
    add_selector(font)
    add_outlines(font)
    shrink(font, EMOJI_PIXELS / font["CBLC"].strikes[0].bitmapSizeTable.ppemY)
    set_height(font, 2189, 600)
    font.save(HERE / out)


def add_selector(font):
    """U+FE0F, which asks for a picture, becomes a mark that ligatures pass over."""
    name = "selector"
    font.setGlyphOrder(font.getGlyphOrder() + [name])
    font["hmtx"].metrics[name] = font["vmtx"].metrics[name] = (0, 0)
    for table in font["cmap"].tables:
        if table.isUnicode() and table.format != 14:
            table.cmap[0xFE0F] = name
    classes = otTables.GlyphClassDef()
    classes.classDefs = {name: 3}
    table = otTables.GDEF()
    table.Version = 0x00010000
    table.AttachList = table.LigCaretList = table.MarkAttachClassDef = None
    table.GlyphClassDef = classes
    font["GDEF"] = newTable("GDEF")
    font["GDEF"].table = table
    ignore_marks = 8
    for lookup in font["GSUB"].table.LookupList.Lookup:
        lookup.LookupFlag |= ignore_marks


def add_outlines(font):
    """Empty ones: the toolkit gives a space without an outline no width."""
    outlines = newTable("glyf")
    outlines.glyphOrder, outlines.glyphs = font.getGlyphOrder(), {}
    for name in outlines.glyphOrder:
        outlines.glyphs[name] = Glyph()
        outlines.glyphs[name].numberOfContours = 0
    font["glyf"], font["loca"] = outlines, newTable("loca")
    limits = font["maxp"]
    limits.tableVersion = 0x00010000
    for field in (
        "maxPoints maxContours maxCompositePoints maxCompositeContours maxTwilightPoints maxStorage maxFunctionDefs "
        "maxInstructionDefs maxStackElements maxSizeOfInstructions maxComponentElements maxComponentDepth"
    ).split():
        setattr(limits, field, 0)
    limits.maxZones = 1


def shrink(font, by):
    """Makes the pictures smaller, of fewer colours."""

    def scale(thing, fields):
        for field in fields.split():
            setattr(thing, field, round(getattr(thing, field) * by))

    for strike, pictures in zip(font["CBLC"].strikes, font["CBDT"].strikeData):
        scale(strike.bitmapSizeTable, "ppemX ppemY")
        for lines in (strike.bitmapSizeTable.hori, strike.bitmapSizeTable.vert):
            scale(lines, "ascender descender widthMax")
        for picture in pictures.values():
            image = Image.open(io.BytesIO(picture.imageData)).convert("RGBA")
            size = max(1, round(image.width * by)), max(1, round(image.height * by))
            # Colours weigh as much as they cover, or transparent ones leave an edge.
            image = image.convert("RGBa").resize(size, Image.LANCZOS).convert("RGBA")
            image = image.quantize(EMOJI_COLORS, method=Image.Quantize.FASTOCTREE, dither=Image.Dither.NONE)
            file = io.BytesIO()
            image.save(file, "PNG", optimize=True)
            picture.imageData = file.getvalue()
            picture.metrics.width, picture.metrics.height = size
            scale(picture.metrics, "BearingX BearingY Advance")


if __name__ == "__main__":
    emoji = emoji_source()
    make_text("Regular", "text.ttf", emoji.getBestCmap())
    make_text("Bold", "text-bold.ttf", emoji.getBestCmap())
    make_emoji(emoji, "emoji.ttf")
