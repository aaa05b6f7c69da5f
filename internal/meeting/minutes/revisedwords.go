package minutes

// revisedWords holds the strings added in version 4, and the note that accompanies minutes of an earlier version.
// Changing any of them breaks the verification of saved pages.
type revisedWords struct {
	partlyByProxy, lastFigures, takenOffRoll                                      string
	halfOfPresent, halfOfRoll, halfOfValid, twoThirdsOfValid, allValid, mostVotes string
	chairEntered, excluded, byChair, blank, atLeast, earlierVoided                string
	replaces, chairBallotCounts, earlierVersion                                   string
}

var revisedEnglish = revisedWords{
	partlyByProxy:     "By proxy for part of the meeting",
	lastFigures:       "These are the last figures of the meeting. Each vote was judged by the attendance at its opening.",
	takenOffRoll:      "Attended a vote, and were then taken off the roll",
	halfOfPresent:     "more than half of the %s votes of those present or represented who may vote",
	halfOfRoll:        "more than half of the %s votes of those on the roll who may vote",
	halfOfValid:       "more than half of the valid votes, without abstentions",
	twoThirdsOfValid:  "two thirds of the valid votes, without abstentions",
	allValid:          "all valid votes, without abstentions",
	mostVotes:         "Those with the most votes are elected.",
	chairEntered:      "The chair entered the ballots of: %s.",
	excluded:          "Excluded from this vote because of a conflict of interest: %s.",
	byChair:           "entered by the chair",
	blank:             "Blank or invalid",
	atLeast:           "at least",
	earlierVoided:     "%d earlier votes were voided",
	replaces:          "These minutes replace those drawn up on %s at %s, whose digest begins with %s.",
	chairBallotCounts: "A ballot that the chair entered counts unless a ballot of its owner arrived before the close.",
	earlierVersion:    "An earlier version drew up these minutes. It lists every decision, even if no administrator opened it.",
}

var revisedPortuguese = revisedWords{
	partlyByProxy:     "Por procuração em parte da reunião",
	lastFigures:       "Estes são os últimos números da reunião. Cada votação considerou a presença em sua abertura.",
	takenOffRoll:      "Presentes em votação, depois retirados da lista",                            //nolint:misspell // it is not English
	halfOfPresent:     "mais da metade dos %s votos dos presentes ou representados que podem votar", //nolint:misspell // it is not English
	halfOfRoll:        "mais da metade dos %s votos de quem está na lista e pode votar",
	halfOfValid:       "mais da metade dos votos válidos, sem as abstenções",
	twoThirdsOfValid:  "dois terços dos votos válidos, sem as abstenções",
	allValid:          "todos os votos válidos, sem as abstenções",
	mostVotes:         "São eleitos os mais votados.",
	chairEntered:      "A mesa registrou os votos de: %s.",
	excluded:          "Impedidos de votar por conflito de interesses: %s.",
	byChair:           "registrado pela mesa",
	blank:             "Brancos ou nulos",
	atLeast:           "no mínimo",
	earlierVoided:     "%d votações anteriores foram anuladas",
	replaces:          "Esta ata substitui a lavrada em %s, às %s, cujo código de verificação começa com %s.",
	chairBallotCounts: "Um voto registrado pela mesa conta, a menos que um voto do próprio titular tenha chegado antes do encerramento.",
	earlierVersion:    "Uma versão anterior lavrou esta ata. Ela lista todas as deliberações, mesmo as que nenhum administrador abriu.",
}
