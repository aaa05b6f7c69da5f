//go:build e2e

package e2e

import (
	"fmt"
	"strings"
	"testing"

	"tertulia/chat"
)

// fits checks a page in the dark theme at several sizes, and saves its pictures.
func (p *webPage) fits(name string, sizes ...[2]int) {
	p.t.Helper()
	p.do("theme", "dark")
	for _, size := range sizes {
		p.do("resize", size[0], size[1])
		p.picture(fmt.Sprintf("%s-%d", name, size[0]))
		p.do("holds", `[...document.querySelectorAll(".column")].every((c) => c.scrollHeight <= c.clientHeight)`)
		if found := ask[[]string](p, "overflows"); len(found) > 0 {
			p.t.Errorf("%s overflows at %v: %q", name, size, found)
		}
	}
	p.isAccessible(name)
}

func TestTheProjectorFollowsADebateInPortugueseUntilTheMeetingEnds(t *testing.T) {
	t.Parallel()
	h := newHall(t, "chromium")
	walls, phones := [][2]int{{1920, 1080}, {1280, 720}}, [][2]int{{600, 360}, {360, 640}}
	wall := h.opens(h.host.phoneAddress("lobby", "--projector").URL, device{Desktop: true, Locale: "pt-BR"})
	chair := h.opens(h.host.phoneAddress("--mine").URL, device{Desktop: true, Locale: "pt-BR"})
	bia := h.joins(h.address, "Bia")
	node := h.host.client()
	send := func(d chat.Draft) string {
		t.Helper()
		d.Room, d.Username = "lobby", "Ana"
		sent, err := node.Send(t.Context(), d)
		must(t, err)
		return sent.ID
	}
	play := func(card string, m chat.Move) { send(chat.Draft{Kind: chat.KindMove, ReplyTo: card, Move: &m}) }
	send(chat.Draft{Card: &chat.CardSpec{Type: chat.CardSpeakers, Title: "Debate"}})
	agenda := send(chat.Draft{Card: &chat.CardSpec{Type: chat.CardAgenda, Title: "Assembleia", Options: []string{"Telhado", "Conselho"}}})
	point := func(i int) string {
		cards, err := node.Cards(t.Context(), chat.CardQuery{Room: "lobby", IDs: []string{agenda}})
		must(t, err)
		return cards[0].Items[i].ID
	}
	candidates := "Eleição do conselho"
	for i := range 20 {
		candidates += fmt.Sprintf("\nMaria Aparecida %c", 'A'+i)
	}
	play(agenda, chat.Move{Do: chat.DoAdd, Item: point(1), Text: candidates, Seats: 3})
	play(agenda, chat.Move{Do: chat.DoAdd, Item: point(0), Text: "Consertar o telhado\n" + strings.Repeat("O telhado será consertado antes do inverno, após três orçamentos.\n\n", 40)})
	play(agenda, chat.Move{Do: chat.DoAdd, Item: point(1), Text: "Telhas\nUsar telhas de barro."})
	play(agenda, chat.Move{Do: chat.DoBegin})
	wall.sees(wording("Telhas: Usar telhas de barro."))
	wall.do("holds", `document.querySelector(".listed").previousSibling.innerText === "Emenda"`)
	wall.fits("debate", walls...)
	wall.do("holds", `((width) => width > 150 && width < innerWidth / 6)(document.querySelector(".qr").clientWidth)`)

	bia.taps(button("More: Consertar o telhado"), button("Propose an amendment"))
	box := named("textbox", "Propose an amendment")
	bia.sees(openDialog.with(wording("The chair decides")))
	bia.do("fill", box, strings.Repeat("long ", chat.MaxCardText))
	bia.taps(openDialog.with(button("Send")))
	bia.do("holds", `!!document.querySelector(".sheet .error").textContent && document.querySelector(".sheet textarea").value.length > 1000`)
	bia.do("fill", box, "Slate\nUse slate.")
	bia.fits("proposal", phones...)
	bia.taps(openDialog.with(button("Send")))
	bia.sees(messageList.with(wording("Slate")))

	vote := send(chat.Draft{Card: &chat.CardSpec{Type: chat.CardMotion, Draft: point(2)}})
	bia.taps(dueBallot.with(choice("radio", "For")))
	wall.sees(wording("1 de "))
	chair.do("resize", 360, 640)
	chair.taps(choice("button", "lobby"))
	chair.fits("vote", phones...)
	play(vote, chat.Move{Do: chat.DoClose})
	wall.sees(wording("Aprovada"))
	wall.fits("result", walls...)
	chair.sees(button("Resultado Telhas"))
	chair.fits("posted", phones...)
	chair.do("resize", 1280, 800)
	chair.taps(button("Enquetes e reuniões"), button("Presidir a reunião"))
	chair.sees(named("complementary", "Presidir a reunião").with(wording("Aprovada")))
	chair.taps(named("complementary", "Presidir a reunião").with(choice("button", "O que estiver acontecendo agora")))
	chair.sees(openDialog.with(choice("radio", "Debate")))
	chair.fits("panel", [2]int{1280, 800})
	chair.do("press", "Escape")

	play(agenda, chat.Move{Do: chat.DoBegin})
	wall.sees(wording("Maria Aparecida T"))
	wall.fits("candidates", walls...)
	play(agenda, chat.Move{Do: chat.DoClose})
	wall.sees(wording("Esta reunião foi encerrada"))
	wall.do("lacks", wording("Debate"))
	chair.sees(wording("A reunião foi encerrada."), named("complementary", "Presidir a reunião"))
	wall.fits("ended", walls...)
}
