package locale

import (
	"regexp"
	"testing"

	"tertulia/internal/locale/phrase"
)

func TestUITextsAvoidJargonLikeNodeOrPeer(t *testing.T) {
	jargon := regexp.MustCompile(`(?i)(^|[^.\pL])(nodes?|peers?|tentative|nó|relé|on-line)($|\PL)`)
	for _, text := range texts(t) {
		for _, lang := range []Language{English, portuguese} {
			if said := lang.Tr(text); jargon.MatchString(said) {
				t.Errorf("%s: %q", lang, said)
			}
		}
	}
}

func TestAReceivedInviteIsANounInPortuguese(t *testing.T) {
	if got := portuguese.Tr(phrase.InviteTo, Args{"Room": "Horta"}); got != "Convite para “Horta”" {
		t.Errorf("it reads %q", got)
	}
}
