package spelling

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/language"
)

// scripts maps ISO 15924 codes to letters. It omits the scripts that put no spaces between words.
var scripts = map[string]*unicode.RangeTable{
	"Latn": unicode.Latin,
	"Cyrl": unicode.Cyrillic,
	"Grek": unicode.Greek,
	"Hebr": unicode.Hebrew,
	"Arab": unicode.Arabic,
	"Armn": unicode.Armenian,
	"Geor": unicode.Georgian,
	"Deva": unicode.Devanagari,
	"Beng": unicode.Bengali,
	"Kore": unicode.Hangul,
}

// Dictionary is the Hunspell dictionary of a language.
type Dictionary struct {
	Language, Region string // such as "pt" and "BR"; Region may be ""

	path   string // of both files, without ".aff" or ".dic"; "" if they were not found
	script *unicode.RangeTable
}

// Installed reports whether the dictionary's files were found.
func (d Dictionary) Installed() bool { return d.path != "" }

// The dictionaries of Debian 12, by the prefix of their packages. A language with regions has its main one first.
var packages = map[string][]string{
	"hunspell-": strings.Fields(`af an ar be bg bn bo br bs ca cs da de-de de-at de-ch dz el en-us en-au en-ca en-gb en-za es eu fr gd
		gl gu he hi hr hu id is it kk ko lt lv ml mn ne nl no oc pl pt-pt pt-br ro ru si sk sl sr sv sw te tr uk uz vi`),
	"myspell-": strings.Fields(`eo et fa fo ga gv hy sq tl`),
}

// Package returns the name of the dictionary's package in Debian and Ubuntu, or "" if there is none.
func (d Dictionary) Package() string {
	code := d.Language
	if code == "nb" || code == "nn" {
		code = "no"
	}
	for prefix, names := range packages {
		if regional := strings.ToLower(code + "-" + d.Region); slices.Contains(names, regional) {
			return prefix + regional
		}
		isLanguage := func(name string) bool { return name == code || strings.HasPrefix(name, code+"-") }
		if i := slices.IndexFunc(names, isLanguage); i >= 0 {
			return prefix + names[i]
		}
	}
	return ""
}

// Name returns the name under which [New] finds the dictionary, such as "pt_BR".
func (d Dictionary) Name() string { return strings.TrimSuffix(d.Language+"_"+d.Region, "_") }

// Installed returns the usable dictionaries in folders, sorted by name.
func Installed(folders []string) (all []Dictionary) {
	for _, folder := range folders {
		files, _ := filepath.Glob(filepath.Join(folder, "*.dic")) // a malformed pattern matches nothing
		for _, file := range files {
			all = append(all, find(folders, []string{strings.TrimSuffix(filepath.Base(file), ".dic")})...)
		}
	}
	all = slices.DeleteFunc(all, func(d Dictionary) bool { return !d.Installed() })
	slices.SortFunc(all, func(a, b Dictionary) int { return strings.Compare(a.Name(), b.Name()) })
	return slices.CompactFunc(all, func(a, b Dictionary) bool { return a.Name() == b.Name() })
}

// covers reports whether all letters of word belong to the dictionary's script.
func (d Dictionary) covers(word string) bool {
	return !strings.ContainsFunc(word, func(r rune) bool { return unicode.IsLetter(r) && !unicode.Is(d.script, r) })
}

// find returns one dictionary for each language. Another region's dictionary replaces a missing one.
func find(folders, languages []string) (all []Dictionary) {
	for _, name := range languages {
		name, _, _ = strings.Cut(strings.ReplaceAll(name, "@", "."), ".") // "de_DE.UTF-8", "de_DE@euro"
		tag, err := language.Parse(name)
		base, _ := tag.Base()
		region, _ := tag.Region()
		script, _ := tag.Script()
		d := Dictionary{Language: base.String(), Region: region.String(), script: scripts[script.String()]}
		sameLanguage := func(o Dictionary) bool { return o.Language == d.Language }
		if err != nil || d.script == nil || slices.ContainsFunc(all, sameLanguage) {
			continue
		}
		usual, _ := language.Make(d.Language).Region()
		d.path = firstIn(folders, d.Language+"_"+d.Region, d.Language, d.Language+"_"+usual.String(), d.Language+"_??")
		if d.Installed() {
			_, d.Region, _ = strings.Cut(filepath.Base(d.path), "_")
		}
		all = append(all, d)
	}
	return all
}

// firstIn returns the path of the first dictionary that matches one of the patterns, or "". It skips
// unreadable files, because Hunspell would silently reject every word.
func firstIn(folders []string, patterns ...string) string {
	for _, pattern := range patterns {
		for _, folder := range folders {
			files, _ := filepath.Glob(filepath.Join(folder, pattern+".dic")) // a malformed pattern matches nothing
			for _, file := range files {
				if path := strings.TrimSuffix(file, ".dic"); readable(file) && readable(path+".aff") {
					return path
				}
			}
		}
	}
	return ""
}

func readable(file string) bool {
	if info, err := os.Stat(file); err != nil || !info.Mode().IsRegular() || info.Size() == 0 {
		return false
	}
	f, err := os.Open(file)
	return err == nil && f.Close() == nil
}
