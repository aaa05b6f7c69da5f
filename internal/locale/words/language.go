package words

// Language is a BCP 47 language tag.
type Language string

// The languages.
const (
	English    Language = "en"
	Portuguese Language = "pt-BR"
)
