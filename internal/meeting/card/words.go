package card

import (
	"strings"

	"tertulia/chat"
)

// The wording in this file is frozen. Signed minutes print it, or compare messages with it, and they are verified by
// rendering them again. Changing a text or adding a language would break that verification, so these texts are not in
// the files of package locale, and every other language gets the English ones.

// words holds the frozen wording of cards in one language.
type words struct {
	result, closed string
	decimalMark    string
	choices        [chat.VoteAbstain]string
	verdicts       map[chat.Verdict]string

	// The text form of agendas, elections and motions.
	meetingEnded, seatCount, noneOfThem, amends string

	// The outcome of a vote.
	noneElectedFewVoted, elected, lastSeat, lastSeats, tie string
	unfilledNoMajority, unfilled, onPaper, byHands         string
	notCarriedFewPresent, noneElectedFewPresent            string

	// The records of lists in minutes.
	questions, vote, answered  string
	speakers, notCalled, spoke string
}

var english = words{
	result:      "Result",
	closed:      "Closed",
	decimalMark: ".",
	choices:     [...]string{"For", "Against", "Abstain"},
	verdicts: map[chat.Verdict]string{
		chat.Carried:    "Carried",
		chat.NotCarried: "Not carried",
		chat.NoQuorum:   "Not carried: too few voted",
		chat.Voided:     "Void",
	},

	meetingEnded:          "The meeting has ended.",
	seatCount:             "Seats: %d",
	noneOfThem:            "None of them",
	amends:                "Amendment to: %s",
	noneElectedFewVoted:   "Nobody is elected: too few voted",
	elected:               "Elected: ",
	lastSeat:              "the last seat",
	lastSeats:             "the last %d seats",
	tie:                   "Tie for %s: %s",
	unfilledNoMajority:    "Seats not filled, for lack of the required majority: %d",
	unfilled:              "Seats not filled: %d",
	onPaper:               "Counted on paper",
	byHands:               "Counted by a show of hands",
	notCarriedFewPresent:  "Not carried: too few were present",
	noneElectedFewPresent: "Nobody is elected: too few were present",
	questions:             "Questions",
	vote:                  " vote",
	answered:              "answered",
	speakers:              "Speakers",
	notCalled:             "was not called",
	spoke:                 "spoke",
}

var portuguese = words{
	result:      "Resultado",
	closed:      "Encerrado",
	decimalMark: ",",
	choices:     [...]string{"A favor", "Contra", "Abstenção"},
	verdicts: map[chat.Verdict]string{
		chat.Carried:    "Aprovada",
		chat.NotCarried: "Rejeitada",
		chat.NoQuorum:   "Não aprovada: faltou quórum",
		chat.Voided:     "Anulada",
	},

	meetingEnded:          "A reunião foi encerrada.",
	seatCount:             "Vagas: %d",
	noneOfThem:            "Nenhum deles",
	amends:                "Emenda a: %s",
	noneElectedFewVoted:   "Ninguém foi eleito: faltou quórum",
	elected:               "Eleitos: ",
	lastSeat:              "a última vaga",
	lastSeats:             "as últimas %d vagas",
	tie:                   "Empate para %s: %s",
	unfilledNoMajority:    "Vagas não preenchidas, por falta da maioria exigida: %d",
	unfilled:              "Vagas não preenchidas: %d",
	onPaper:               "Apurada em papel",
	byHands:               "Apurada por mãos levantadas",
	notCarriedFewPresent:  "Não aprovada: faltou quórum de presença",
	noneElectedFewPresent: "Ninguém foi eleito: faltou quórum de presença",
	questions:             "Perguntas",
	vote:                  " voto",
	answered:              "respondida",
	speakers:              "Oradores",
	notCalled:             "não teve a palavra",
	spoke:                 "falou",
}

// allWords lists the languages of the frozen wording.
var allWords = []*words{&english, &portuguese}

// wordsOf returns the frozen wording for a language tag: Portuguese if it starts with "pt", and English otherwise.
func wordsOf(language string) *words {
	if strings.HasPrefix(language, "pt") {
		return &portuguese
	}
	return &english
}

// WeightIn formats a weight for minutes and posted results. Other texts use locale.Language.Weight.
func WeightIn(w chat.Weight, language string) string {
	return strings.Replace(w.String(), ".", wordsOf(language).decimalMark, 1)
}
