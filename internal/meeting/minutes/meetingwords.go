package minutes

import (
	"fmt"
	"time"
)

// meetingWords holds the strings added in version 3, apart from those of card.Outcome. Changing any of them breaks the
// verification of saved version 3 pages.
type meetingWords struct {
	day, place, chair, secretary, dateForm string
	months                                 [12]string

	attendance, represented, partly, as, absent, guests, by  string
	attending, quorate, inquorate, votes, unrecorded         string
	outside, business, notReached, unshown                   string
	motion, amendment, election, void, amends, amended       string
	seats, cast, of, quorum, moreThan, late, voidedBy        string
	moved, seconded, byHands, byChair, informal, informalAre string
	signedBy, unsigned, verification, signersKeys            string
	arrived, arrivedDuring, arrivedBy                        string
	overrides, carriedAmended, ended, recordEnds             string
	attended, soMet, soNotMet, unmarked                      string
	ofDecided, ofEligible, oneBallot, ballots                string
	original, asAmended, repeat, afterVoid, closedAt, item   string
	paper, tellers, confirmed, unconfirmed, digest           string

	proves                        []string
	withMessages, withoutMessages string
}

func (x *meetingWords) date(t time.Time) string {
	return fmt.Sprintf(x.dateForm, t.Day(), x.months[t.Month()-1], t.Year())
}

var meetingEnglish = meetingWords{
	day:       "Date",
	place:     "Place",
	chair:     "Chair",
	secretary: "Secretary",
	dateForm:  "%d %s %d",
	months:    [...]string{"January", "February", "March", "April", "May", "June", "July", "August", "September", "October", "November", "December"},

	attendance:     "Attendance",
	represented:    "By proxy",
	partly:         "Left before the end",
	as:             "as %s",
	absent:         "Absent",
	guests:         "Also took part",
	by:             "by %s",
	attending:      "Votes present or represented: %s of %s.",
	quorate:        "The quorum of %s was met.",
	inquorate:      "The quorum of %s was not met.",
	votes:          "%s votes",
	unrecorded:     "No attendance was recorded on the roll.",
	outside:        "Outside the agenda",
	business:       "Votes and lists",
	notReached:     "not taken up",
	unshown:        "Entries left out: %d. They cannot be read, or belong to a vote or list that was deleted while open.",
	motion:         "Motion",
	amendment:      "Amendment",
	election:       "Election",
	void:           "void",
	amends:         "Amends the motion %s.",
	amended:        "Put to the vote as amended by %s.",
	seats:          "Seats: %d.",
	cast:           "Votes cast: %s.",
	of:             " of %s",
	quorum:         "Quorum: %s.",
	moreThan:       "more than %s",
	late:           "Ballots that came after the close do not count: %s.",
	voidedBy:       "Voided by %s.",
	attended:       "Present or represented: %s of %s%s.",
	soMet:          ", so the quorum of %s was met",
	soNotMet:       ", so the quorum of %s was not met",
	unmarked:       "Nobody was marked as present, so the quorum is measured against the votes cast.",
	ofDecided:      "In favour: %s%% of the votes for and against.",
	ofEligible:     "In favour: %s%% of the eligible votes.",
	oneBallot:      "1 ballot",
	ballots:        "%d ballots",
	original:       "Original wording:",
	asAmended:      "Wording as amended:",
	item:           "Item %d",
	digest:         "Digest",
	repeat:         "repeated vote",
	afterVoid:      "an earlier vote was voided",
	closedAt:       "Voting ended at %s.",
	paper:          "Secret ballot on paper.",
	tellers:        "Tellers: %s.",
	confirmed:      "The tellers confirmed the count: %s.",
	unconfirmed:    "has not confirmed the count",
	moved:          "Moved by %s.",
	seconded:       "Seconded by %s.",
	byHands:        "Counted by a show of hands.",
	byChair:        "Ballots that the chair entered for people without a device: %d.",
	informal:       "Informal votes",
	informalAre:    "The chair did not call these votes, so they are not decisions of the meeting.",
	signedBy:       "Signed electronically by %s.",
	unsigned:       "Nobody has signed these minutes electronically.",
	verification:   "Verification",
	signersKeys:    "Keys of the signers",
	arrived:        "Arrived late",
	arrivedDuring:  "Arrived during item %s",
	arrivedBy:      "Arrived by item %s",
	overrides:      "The amendments take precedence over this wording:",
	carriedAmended: "Carried as amended",
	ended:          "The meeting ended on %s at %s.",
	recordEnds:     "These minutes end on %s at %s.",

	proves: []string{
		"The original HTML file of these minutes carries the signed votes. It comes from the chat program Tertulia, whose command “tertulia verify FILE” needs no account or network. The command counts the votes again and finds any change. It cannot check a printout.",
		"Those who signed confirm the results, who was an administrator, and what the author recorded: the place, the chair, the secretary, the times, the agenda with its notes, and the attendance. Each motion and election is counted with the roll as it stood when that vote opened.",
		"Anybody can make a key under any name, and one person can have several. Ask the signers for the digits of their keys, and compare them. A key is listed if its owner joined, wrote, voted or took part in a list during this time.",
		"Only a paper ballot is secret, and the file proves only the totals that its tellers confirmed. Of a show of hands, and of a ballot for somebody without a device, it proves only what the chair entered. The file has every other vote and each question with its author, also where the page names nobody.",
		"The page cannot show that nothing was left out before or after this time, or that it has all signatures. Times come from the authors’ clocks.",
	},
	withMessages:    "Each message was signed with its author’s key, and the file has the earlier wordings of edited messages. Votes have numbers too, so those of the messages have gaps.",
	withoutMessages: "The conversation is left out, also from the file. The file shows only who wrote a message, and when.",
}

//nolint:misspell // it is not English
var meetingPortuguese = meetingWords{
	day:       "Data",
	place:     "Local",
	chair:     "Presidência",
	secretary: "Secretaria",
	dateForm:  "%d de %s de %d",
	months:    [...]string{"janeiro", "fevereiro", "março", "abril", "maio", "junho", "julho", "agosto", "setembro", "outubro", "novembro", "dezembro"},

	attendance:     "Presença",
	represented:    "Por procuração",
	partly:         "Saíram antes do fim",
	as:             "como %s",
	absent:         "Ausentes",
	guests:         "Demais presentes",
	by:             "por %s",
	attending:      "Votos presentes ou representados: %s de %s.",
	quorate:        "O quórum de %s foi atingido.",
	inquorate:      "O quórum de %s não foi atingido.",
	votes:          "%s votos",
	unrecorded:     "Nenhuma presença foi registrada na lista de votantes.",
	outside:        "Fora da pauta",
	business:       "Votações e listas",
	notReached:     "não tratado",
	unshown:        "Registros omitidos: %d. Eles não podem ser lidos ou pertencem a uma votação ou lista apagada enquanto estava aberta.",
	motion:         "Proposta",
	amendment:      "Emenda",
	election:       "Eleição",
	void:           "anulada",
	amends:         "Emenda à proposta %s.",
	amended:        "Votada com as alterações de %s.",
	seats:          "Vagas: %d.",
	cast:           "Votos dados: %s.",
	of:             " de %s",
	quorum:         "Quórum: %s.",
	moreThan:       "mais de %s",
	late:           "Votos que chegaram após o encerramento não contam: %s.",
	voidedBy:       "Anulada por %s.",
	attended:       "Presentes ou representados: %s de %s%s.",
	soMet:          ", portanto o quórum de %s foi atingido",
	soNotMet:       ", portanto o quórum de %s não foi atingido",
	unmarked:       "Ninguém foi marcado como presente, por isso o quórum é medido pelos votos dados.",
	ofDecided:      "A favor: %s%% dos votos a favor e contra.",
	ofEligible:     "A favor: %s%% dos votos possíveis.",
	oneBallot:      "1 cédula",
	ballots:        "%d cédulas",
	original:       "Redação original:",
	asAmended:      "Redação com as emendas:",
	item:           "Item %d",
	digest:         "Código de verificação",
	repeat:         "votação repetida",
	afterVoid:      "uma votação anterior foi anulada",
	closedAt:       "A votação terminou às %s.",
	paper:          "Escrutínio secreto, em cédulas de papel.",
	tellers:        "Escrutinadores: %s.",
	confirmed:      "Os escrutinadores confirmaram a contagem: %s.",
	unconfirmed:    "não confirmou a contagem",
	moved:          "Apresentada por %s.",
	seconded:       "Apoiada por %s.",
	byHands:        "Apurada por mãos levantadas.",
	byChair:        "Votos registrados pela mesa para pessoas sem dispositivo: %d.",
	informal:       "Votações informais",
	informalAre:    "Estas votações não foram abertas pela mesa e não são deliberações da reunião.",
	signedBy:       "Assinada eletronicamente por %s.",
	unsigned:       "Ninguém assinou esta ata eletronicamente.",
	verification:   "Verificação",
	signersKeys:    "Chaves de quem assinou",
	arrived:        "Chegaram após o início",
	arrivedDuring:  "Chegaram durante o item %s",
	arrivedBy:      "Chegaram até o item %s",
	overrides:      "As emendas prevalecem sobre este texto:",
	carriedAmended: "Aprovada com emendas",
	ended:          "A reunião foi encerrada em %s, às %s.",
	recordEnds:     "Esta ata termina em %s, às %s.",

	proves: []string{
		"O arquivo HTML original desta ata contém os votos assinados. Ele vem do programa de conversas Tertulia, cujo comando “tertulia verify ARQUIVO” não precisa de conta nem de rede. O comando reconta os votos e encontra qualquer alteração. Ele não verifica cópias impressas.",
		"Quem assinou confirma os resultados, quem era administrador e o que foi registrado por quem lavrou a ata: o local, a presidência, a secretaria, os horários, a pauta com suas anotações e a presença. Cada proposta e cada eleição é apurada com a lista de votantes do momento em que a votação foi aberta.",
		"Qualquer pessoa pode criar uma chave com qualquer nome, e pode ter várias. Peça a quem assinou os dígitos de sua chave e compare-os. Constam as chaves de quem entrou, escreveu, votou ou participou de uma lista neste período.",
		"Só a votação em papel é secreta, e dela o arquivo prova apenas os totais que os escrutinadores confirmaram. De uma votação por mãos levantadas, e do voto de quem não tem dispositivo, ele prova apenas o que a mesa registrou. O arquivo contém todos os outros votos e cada pergunta com seu autor, mesmo onde a página não mostra nomes.",
		"A página não mostra se algo ficou de fora antes ou depois deste período, nem se ela tem todas as assinaturas. Os horários vêm dos relógios dos autores.",
	},
	withMessages:    "Cada mensagem foi assinada com a chave de seu autor, e o arquivo contém as versões anteriores das mensagens editadas. Os votos também são numerados, por isso há lacunas nos números das mensagens.",
	withoutMessages: "A conversa foi omitida, também do arquivo. O arquivo mostra apenas quem escreveu uma mensagem, e quando.",
}
