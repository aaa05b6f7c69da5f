package server

import (
	"bytes"
	"encoding/json"

	"tertulia/internal/locale"
)

// language is the type Language of the page's model/languages.ts.
type language struct {
	Tag         locale.Language              `json:"tag"`
	Name        string                       `json:"name"`
	DecimalMark string                       `json:"decimalMark"`
	Texts       map[string]map[string]string `json:"texts"` // the plural forms of each text, by its English wording
}

// withLanguages inserts the lab's texts in all languages into the HTML. The page does not request the texts from the
// API, because it also needs them to report that the API has refused a request.
func withLanguages(page []byte) []byte {
	var all []language
	for _, lang := range locale.Languages() {
		all = append(all, language{
			Tag:         lang,
			Name:        lang.Name(),
			DecimalMark: lang.DecimalMark(),
			Texts:       lang.Section(locale.LabPrefix),
		})
	}
	data, _ := json.Marshal(all) // strings always encode, and "<" is escaped
	return bytes.Replace(page, []byte(`"LANGUAGES"`), data, 1)
}
