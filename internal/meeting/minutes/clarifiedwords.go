package minutes

// clarifiedWords holds the strings added in version 5. Changing any of them breaks the verification of saved pages.
type clarifiedWords struct {
	keys, roundedDown, lateFor string
}

var clarifiedEnglish = clarifiedWords{
	keys:        "Keys of those who wrote, voted or joined",
	roundedDown: "The percentage is rounded down.",
	lateFor:     "%s (sent by %s)",
}

var clarifiedPortuguese = clarifiedWords{
	keys:        "Chaves de quem escreveu, votou ou entrou",
	roundedDown: "A porcentagem foi arredondada para baixo.",
	lateFor:     "%s (enviado por %s)",
}
