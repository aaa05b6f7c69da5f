package roomtext

import (
	"strings"

	"tertulia/internal/convert/chatexport"
	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
)

// ImportText summarizes what an import added and what it skipped.
func ImportText(lang locale.Language, report *chatexport.Report) string {
	var sentences []string
	count := func(key string, n int) {
		if n > 0 {
			sentences = append(sentences, lang.Plural(key, n, locale.Args{"Count": lang.Number(uint64(n))}))
		}
	}
	added := 0
	for _, a := range report.Archives {
		added += int(a.Added)
	}
	count(phrase.PluralImportArchives, len(report.Archives))
	count(phrase.PluralImportAdded, added)
	if added == 0 {
		sentences = append(sentences, lang.Tr(phrase.ImportNoNews))
	}
	count(phrase.PluralImportMissing, report.Missing)
	count(phrase.PluralImportTooLarge, report.TooLarge)
	count(phrase.PluralImportUndated, report.Undated)
	count(phrase.PluralImportPasted, report.Pasted)
	return strings.Join(sentences, " ")
}
