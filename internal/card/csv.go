package card

import (
	"encoding/csv"
	"io"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"tertulia/chat"
)

// columns are the words of a table of results.
type columns struct {
	title, option, votes, voters, right, result, missing string
	question, name, id, time, state                      string
	open, provisional, answered, waiting, speaking, done string
}

var (
	englishColumns = columns{
		"Title", "Option", "Votes", "Voters", "Right answer", "Result", "Did not vote",
		"Question", "Name", "Key", "Time (UTC)", "State",
		"Open", "provisional", "Answered", "Waiting", "Speaking", "Has spoken",
	}
	portugueseColumns = columns{
		"Título", "Opção", "Votos", "Votantes", "Resposta certa", "Resultado", "Não votaram",
		"Pergunta", "Nome", "Chave", "Hora (UTC)", "Situação",
		"Em aberto", "provisório", "Respondida", "Aguardando", "Falando", "Já falou",
	}
)

// CSV writes the results of a card as one table for a spreadsheet, in the card's language. It names the people that
// the card names: see chat.CardQuery.Names.
func CSV(w io.Writer, c *chat.Card) error {
	say := &englishColumns
	if wordsOf(c.Language) == &portuguese {
		say = &portugueseColumns
	}
	rows := say.table(c)
	for _, row := range rows {
		for i := range row {
			row[i] = plainCell(row[i])
		}
	}
	if _, err := io.WriteString(w, "\uFEFF"); err != nil {
		return err
	}
	out := csv.NewWriter(w)
	out.UseCRLF = true
	return out.WriteAll(rows)
}

func (say *columns) table(c *chat.Card) [][]string {
	var rows [][]string
	switch c.Type {
	case chat.CardPoll:
		return say.poll(c)
	case chat.CardQuestions:
		rows = append(rows, []string{say.title, say.question, say.votes, say.name, say.time, say.state})
		for _, q := range c.Items {
			rows = append(rows, []string{c.Title, q.Text, strconv.Itoa(q.Count), q.By.Called(), timeCell(q.Time), pick(q.Done, say.answered, say.open)})
		}
	case chat.CardSpeakers:
		rows = append(rows, []string{say.title, say.name, say.time, say.state})
		for _, s := range c.Items {
			rows = append(rows, []string{c.Title, s.By.Called(), timeCell(s.Time), pick(s.Done, say.done, pick(s.Now, say.speaking, say.waiting))})
		}
	case chat.CardMinutes:
		rows = append(rows, []string{say.title, say.name, say.id, say.time})
		for _, s := range c.Items {
			rows = append(rows, []string{c.Title, s.By.Called(), "#" + s.By.ID, timeCell(s.Time)}) // bare digits would become a number
		}
	}
	return rows
}

func (say *columns) poll(c *chat.Card) [][]string {
	w := wordsOf(c.Language)
	result := say.open
	if c.Closed {
		result = pick(c.Verdict != "", w.verdicts[c.Verdict], w.closed) + pick(c.State == chat.Final, "", " ("+say.provisional+")")
	}
	rows := [][]string{{say.title, say.option, say.votes, say.voters, say.result}}
	if c.Quiz {
		rows[0] = append(rows[0], say.right)
	}
	for i, item := range c.Items {
		row := []string{c.Title, item.Text, pick(c.Closed || !c.HideCounts, strconv.Itoa(item.Count), ""), namesCell(item.People), result}
		if c.Quiz {
			row = append(row, pick(slices.Contains(c.Answer, i+1), "✓", ""))
		}
		rows = append(rows, row)
	}
	if c.Majority != "" {
		rows = append(rows, []string{c.Title, say.missing, strconv.Itoa(c.Listed - c.Voted), namesCell(c.Missing), result})
	}
	return rows
}

func pick(first bool, a, b string) string {
	if first {
		return a
	}
	return b
}

func timeCell(t time.Time) string { return pick(t.IsZero(), "", t.UTC().Format(time.DateTime)) }

func namesCell(people []chat.Person) string {
	names := make([]string, len(people))
	for i, p := range people {
		names[i] = p.Called()
	}
	return strings.Join(names, ", ")
}

// plainCell puts an apostrophe wherever a formula could begin. A spreadsheet that parts cells by semicolons or tabs,
// as in Brazil, begins one behind those and behind line ends, too.
func plainCell(text string) string {
	var cell strings.Builder
	begins := true
	for i, r := range text {
		if begins && (strings.ContainsRune("=+-@＝＋－＠﹦﹢﹣﹫−", r) || i == 0 && (r == '\t' || r == '\r')) {
			cell.WriteByte('\'')
		}
		cell.WriteRune(r)
		begins = strings.ContainsRune(";\t\r\n", r) || begins && (r == '"' || unicode.IsSpace(r) || !unicode.IsGraphic(r))
	}
	return cell.String()
}
