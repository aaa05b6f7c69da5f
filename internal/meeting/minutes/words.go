package minutes

import (
	"strings"

	"tertulia/chat"
)

// words holds the fixed strings of version 1, apart from those in card.Type.Record. Changing any of them
// breaks the verification of saved pages.
type words struct {
	language, minutes, room, when, author                   string
	present, results, conversation, signatures, proof       string
	deleted, later, unread, edited, file, forwarded, answer string
	decisions, keys, authorsKey, opened, late, changed      string
	unshown, unsigned, absent, nobody, bot                  string

	poll, quiz, decision, several, until               string
	open, closed, hidden, voted, listed, quorum, needs string
	missing, right                                     string
	choices                                            [chat.VoteAbstain]string
	majorities                                         map[chat.Majority]string
	verdicts                                           map[chat.Verdict]string

	proves                        []string
	roomID, places, order, digest string
}

var english = words{
	language:     "en",
	minutes:      "Minutes",
	room:         "Conversation",
	when:         "Time",
	author:       "Drawn up by",
	present:      "Present",
	results:      "Polls and lists",
	conversation: "What was said",
	signatures:   "Signatures",
	proof:        "What this page proves",
	deleted:      "Deleted.",
	later:        "Deleted later.",
	unread:       "Cannot be read.",
	edited:       "edited",
	file:         "File: %s",
	forwarded:    "forwarded from %s",
	answer:       "in reply to %s at %s (no. %d)",
	decisions:    "Decisions",
	keys:         "Keys of those present",
	authorsKey:   "Drawn up with the key",
	opened:       "opened “%s”",
	late:         "Voted too late, not counted",
	changed:      "Voted again too late, so the earlier vote counts: %s.",
	unshown:      "Entries left out: %d. They cannot be read, correct an earlier message, or belong to a poll or list that was deleted while open.",
	unsigned:     "Nobody has signed these minutes.",
	absent:       "not among those present",
	nobody:       "Nobody.",
	bot:          "program",

	poll:     "Poll",
	quiz:     "Quiz",
	decision: "Decision",
	several:  "Several answers were possible.",
	until:    "Closed after its time ran out at %s.",
	open:     "Still open at the end of these minutes.",
	closed:   "Closed by %s.",
	hidden:   "The counts are shown after the close.",
	voted:    "Voted: %d.",
	listed:   "Voted: %d of the %d who had a vote when it began.",
	quorum:   "Quorum: %d.",
	needs:    "Majority needed: %s.",
	missing:  "Did not vote",
	right:    "right answer",
	choices:  [...]string{"For", "Against", "Abstain"},
	majorities: map[chat.Majority]string{
		chat.MajoritySimple: "more for than against", chat.MajorityTwoThirds: "two thirds of the votes for and against",
		chat.MajorityAbsolute: "more than half of those who may vote", chat.MajorityUnanimous: "nobody against",
	},
	verdicts: map[chat.Verdict]string{
		chat.Carried:    "Carried",
		chat.NotCarried: "Not carried",
		chat.NoQuorum:   "Not carried: too few voted",
	},

	proves: []string{
		"This file carries the signed messages and votes. It comes from the chat program Tertulia, whose command “tertulia verify FILE” needs no account or network. That counts the votes again and finds any change. A printout proves nothing.",
		"Each message and vote was signed with its author’s key. Those who signed the minutes confirm these messages, their order and the results.",
		"Present is whoever joined, wrote, voted or took part in a list during this time. Somebody who only read is not named. Votes have numbers too, so those of the messages have gaps.",
		"Keys are not passports. Anybody can make a key under any name, and one person can have several. Ask the signers for the digits of their keys, and compare them.",
		"Votes are no secret. The file has each vote and question with its author, also where the page names nobody, and the earlier wordings of edited messages.",
		"The page cannot show that nothing was left out before or after this stretch, that it has all signatures, or who was an administrator at the time. Times come from the authors’ clocks.",
	},
	roomID: "Id of the conversation",
	places: "Places in its order",
	order:  "Order hash",
	digest: "Digest",
}

//nolint:misspell // it is not English
var portuguese = words{
	language:     "pt-BR",
	minutes:      "Ata",
	room:         "Conversa",
	when:         "Horário",
	author:       "Lavrada por",
	present:      "Presentes",
	results:      "Enquetes e listas",
	conversation: "O que foi dito",
	signatures:   "Assinaturas",
	proof:        "O que esta página prova",
	deleted:      "Apagada.",
	later:        "Apagada depois.",
	unread:       "Não pode ser lida.",
	edited:       "editada",
	file:         "Arquivo: %s",
	forwarded:    "encaminhada de %s",
	answer:       "em resposta a %s às %s (nº %d)",
	decisions:    "Deliberações",
	keys:         "Chaves dos presentes",
	authorsKey:   "Lavrada com a chave",
	opened:       "abriu “%s”",
	late:         "Votos atrasados, não contados",
	changed:      "Votaram de novo tarde demais, e vale o voto anterior: %s.",
	unshown:      "Registros omitidos: %d. Eles não podem ser lidos, corrigem uma mensagem anterior ou pertencem a uma enquete ou lista apagada enquanto estava aberta.",
	unsigned:     "Ninguém assinou esta ata.",
	absent:       "não está entre os presentes",
	nobody:       "Ninguém.",
	bot:          "programa",

	poll:     "Enquete",
	quiz:     "Quiz",
	decision: "Deliberação",
	several:  "Era possível marcar várias respostas.",
	until:    "Encerrada após o fim do prazo, às %s.",
	open:     "Ainda aberta no fim desta ata.",
	closed:   "Encerrada por %s.",
	hidden:   "A contagem aparece após o encerramento.",
	voted:    "Votaram: %d.",
	listed:   "Votaram: %d de %d com direito a voto na abertura.",
	quorum:   "Quórum: %d.",
	needs:    "Maioria necessária: %s.",
	missing:  "Não votaram",
	right:    "resposta certa",
	choices:  [...]string{"A favor", "Contra", "Abstenção"},
	majorities: map[chat.Majority]string{
		chat.MajoritySimple:    "mais votos a favor do que contra",
		chat.MajorityTwoThirds: "dois terços dos votos a favor e contra",
		chat.MajorityAbsolute:  "mais da metade de quem pode votar",
		chat.MajorityUnanimous: "nenhum voto contra",
	},
	verdicts: map[chat.Verdict]string{
		chat.Carried:    "Aprovada",
		chat.NotCarried: "Rejeitada",
		chat.NoQuorum:   "Não aprovada: faltou quórum",
	},

	proves: []string{
		"Este arquivo contém as mensagens e os votos assinados. Ele vem do programa de conversas Tertulia, cujo comando “tertulia verify ARQUIVO” não precisa de conta nem de rede. O comando reconta os votos e encontra qualquer alteração. Uma cópia impressa não prova nada.",
		"Cada mensagem e cada voto foi assinado com a chave de seu autor. Quem assinou a ata confirma estas mensagens, sua ordem e os resultados.",
		"Presente é quem entrou, escreveu, votou ou participou de uma lista neste período. Quem apenas leu não aparece. Os votos também são numerados, por isso há lacunas nos números das mensagens.",
		"Chaves não são passaportes. Qualquer pessoa pode criar uma chave com qualquer nome, e pode ter várias. Peça a quem assinou os dígitos de sua chave e compare-os.",
		"Os votos não são secretos. O arquivo contém cada voto e cada pergunta com seu autor, mesmo onde a página não mostra nomes, e as versões anteriores das mensagens editadas.",
		"A página não mostra se algo ficou de fora antes ou depois deste trecho, se ela tem todas as assinaturas, nem quem era administrador na ocasião. Os horários vêm dos relógios dos autores.",
	},
	roomID: "Id da conversa",
	places: "Posições na ordem",
	order:  "Hash da ordem",
	digest: "Resumo",
}

// addedWords holds the strings added in version 2. Changing any of them breaks the verification of saved
// version 2 pages.
type addedWords struct {
	others, othersAre, vote, openedBy string
	stillOpen, strays, administrators string
}

var (
	addedEnglish = addedWords{
		others:         "Votes that no administrator opened",
		vote:           "Vote",
		openedBy:       "Opened by %s.",
		othersAre:      "These are not decisions of the group. The author of each also chose who could vote.",
		stillOpen:      "The vote “%s” was still open at the end of these minutes. It has no result here.",
		strays:         "Votes cast in polls that began before these minutes are not counted here: %d.",
		administrators: "Only a vote that an administrator opened is listed as a decision. Those who signed confirm who was an administrator.",
	}

	addedPortuguese = addedWords{
		others:         "Votações que nenhum administrador abriu",
		vote:           "Votação",
		openedBy:       "Aberta por %s.",
		othersAre:      "Estas não são deliberações do grupo. Quem abriu cada uma também escolheu quem podia votar.",
		stillOpen:      "A votação “%s” ainda estava aberta no fim desta ata. Ela não tem resultado aqui.",
		strays:         "Votos dados em enquetes abertas antes desta ata não são contados aqui: %d.",
		administrators: "Só uma votação aberta por um administrador consta como deliberação. Quem assinou confirma quem era administrador.",
	}
)

// layoutOf selects the wording of the minutes. The wording is frozen, because minutes are verified by rendering them
// again. It is therefore not in the files of package locale, and every other language gets English minutes.
func layoutOf(m *Minutes) layout {
	if strings.HasPrefix(m.Opening.Language, "pt") {
		return layout{m, &portuguese, &addedPortuguese, &meetingPortuguese, &revisedPortuguese, &clarifiedPortuguese}
	}
	return layout{m, &english, &addedEnglish, &meetingEnglish, &revisedEnglish, &clarifiedEnglish}
}
