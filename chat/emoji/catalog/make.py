#!/usr/bin/env python3
"""Makes table.txt: python3 make.py [/usr/share/unicode]

The emoji and their groups come from Debian's unicode-data 15.0, their English and Portuguese names
from unicode-cldr-core 41, and codes such as :smile: from GitHub's list in goldmark-emoji.

An empty line ends a group. Each other line has, parted by tabs: the emoji, its codes, its two names,
and more words by which it is found.
"""

import json
import re
import subprocess
import sys
from pathlib import Path
from xml.etree import ElementTree

CODES_MODULE = "github.com/yuin/goldmark-emoji@v1.0.6"
NEWEST = 14.0  # version of emoji that assets/fonts/emoji.ttf has
LETTERS = 0x2300  # the window draws the signs below this one as text
UNICODE = Path(sys.argv[1] if len(sys.argv) > 1 else "/usr/share/unicode")


def bare(emoji):
    return re.sub("[\ufe0f\u200d]", "", emoji)


def read_codes():
    out = subprocess.run(["go", "mod", "download", "-json", CODES_MODULE], check=True, capture_output=True, cwd="/")
    listed = json.loads(Path(json.loads(out.stdout)["Dir"], "_tools/github.json").read_text())["data"]
    return {bare("".join(chr(int(c)) for c in e["Unicode"])): e["ShortNames"] for e in listed}


def read_annotations(language):
    files = (UNICODE / "cldr/common" / part / f"{language}.xml" for part in ("annotations", "annotationsDerived"))
    return {(bare(a.get("cp")), a.get("type", "words")): a.text for f in files for a in ElementTree.parse(f).iter("annotation")}


def words(texts):
    return set(re.findall(r"[^\W_]+", " ".join(texts).lower()))


def lines(group, codes, languages):
    for emoji, version, name in re.findall(r"; fully-qualified +# (\S+) E(\S+) (.*)", group):
        if float(version) > NEWEST or "skin tone" in name or 0x7F < ord(emoji[0]) < LETTERS:
            continue
        key = bare(emoji)
        names = [language[key, "tts"] for language in languages]
        more = words(language.get((key, "words"), "") for language in languages) - words(codes[key] + names)
        yield "\t".join([emoji, " ".join(codes[key]), *names, " ".join(sorted(more))]).rstrip()


if __name__ == "__main__":
    known = read_codes(), [read_annotations("en"), read_annotations("pt")]
    groups = ("\n".join(lines(g, *known)) for g in (UNICODE / "emoji/emoji-test.txt").read_text().split("# group:"))
    Path(__file__).with_name("table.txt").write_text("\n\n".join(g for g in groups if g) + "\n")
