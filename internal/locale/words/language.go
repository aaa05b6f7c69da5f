package words

// Language is a language that people read, by its BCP 47 tag.
type Language string

// The languages.
const (
	English    Language = "en"
	Portuguese Language = "pt-BR"
)
