package cards

import (
	"cmp"
	"regexp"
	"strconv"
	"strings"
	"time"

	"tertulia/chat"
	"tertulia/internal/text/userinput"
)

// This file parses the switches of a new card. Conflicting switches are left for the node to reject.

const (
	anySwitch   = `--[^\s=|]*(?:="[^"]*"|=[^\s|]*)?`
	knownSwitch = `--(?:several|hide-counts|hide-names|live|by-hands|conversation|` +
		`majority|answer|closes-in|quorum|seats|tellers|exclude|place|chair|secretary)`
	lastSwitch = `\s(` + knownSwitch + `(?:="[^"]*"|=[^\s|]*)?)\s*`
)

var (
	// switchPlaces match the places in a line at which a switch may stand.
	switchPlaces = []*regexp.Regexp{
		regexp.MustCompile(`^\s*(` + anySwitch + `)`),                // before the title
		regexp.MustCompile(`^\s*\d+\.[\d.]+\s*` + lastSwitch + `\s`), // after the number of a draft
		regexp.MustCompile(`^[^|]*` + lastSwitch + `\|`),             // after the title
		regexp.MustCompile(lastSwitch + `$`),                         // at the end of the line
	}
	straySwitch = regexp.MustCompile(`[^|\s]\s+(` + knownSwitch + `)(=|\s|$)`)
)

// spec parses the switches and the |-separated parts of a new card.
func (a *Asked) spec() (*chat.CardSpec, error) {
	s, rest, err := withSwitches(a.cardType, a.argument)
	if err == nil {
		a.fillSpec(s, strings.Split(cmp.Or(rest, a.title), "|"))
	}
	return s, err
}

// derived returns the card that a command derives from c. It begins with the default settings of the type of.
func (a *Asked) derived(c *chat.Card, of chat.CardType) (*chat.CardSpec, error) {
	s, rest, err := withSwitches(of, a.argument)
	if err == nil {
		err = a.opens(s, c, rest)
	}
	return s, err
}

// withSwitches returns a card with the settings of the switches in text, and the remaining text. An election hides its
// counts and names unless it has --live.
func withSwitches(of chat.CardType, text string) (s *chat.CardSpec, rest string, err error) {
	s = &chat.CardSpec{Type: of, HideCounts: of == chat.CardElection, HideNames: of == chat.CardElection}
	for _, place := range switchPlaces {
		for at := place.FindStringSubmatchIndex(text); at != nil; at = place.FindStringSubmatchIndex(text) {
			if err := setSwitch(s, text[at[2]:at[3]]); err != nil {
				return nil, "", err
			}
			text = text[:at[2]] + text[at[3]:]
		}
	}
	if stray := straySwitch.FindStringSubmatch(text); stray != nil {
		return nil, "", chat.Errorf(chat.CodeInvalid, "The switch %s is in the middle of the text.", stray[1]).
			WithHint("Put switches before the title, with = before a value, as in --quorum=5. " +
				"A value with spaces needs quotation marks, and --exclude can be repeated.")
	}
	return s, strings.TrimSpace(text), nil
}

func setSwitch(s *chat.CardSpec, word string) (err error) {
	name, value, _ := strings.Cut(word, "=")
	flags := map[string]*bool{
		"--several":      &s.Several,
		"--hide-counts":  &s.HideCounts,
		"--hide-names":   &s.HideNames,
		"--by-hands":     &s.ByHands,
		"--conversation": &s.Conversation,
	}
	texts := map[string]*string{
		"--majority":  (*string)(&s.Majority),
		"--quorum":    &s.QuorumRule,
		"--place":     &s.Place,
		"--chair":     &s.ChairName,
		"--secretary": &s.Secretary,
	}
	value = strings.Trim(value, `"`)
	switch number, notNumber := strconv.Atoi(value); {
	case flags[word] != nil:
		*flags[word] = true
	case word == "--live":
		s.HideCounts, s.HideNames = false, false
	case value != "" && name == "--quorum" && notNumber == nil && s.Type == chat.CardPoll:
		// A rule would make a decision a motion.
		s.Quorum = number
	case value != "" && texts[name] != nil:
		*texts[name] = value
	case value != "" && name == "--answer":
		s.Answer, err = numbersIn(value)
	case value != "" && name == "--closes-in":
		var d time.Duration
		d, err = userinput.Duration(value)
		s.Until = time.Now().Add(d)
	case value != "" && name == "--tellers":
		s.Tellers = trimmed(strings.Split(value, ","))
	case word == "--exclude=none":
		s.Excluded = []string{} // unlike nil, it overrides an earlier vote
	case value != "" && name == "--exclude":
		s.Excluded = append(s.Excluded, namesIn(word)...)
	case name == "--seats" && number > 0:
		s.Seats = number
	default:
		return chat.Errorf(chat.CodeInvalid, "%s cannot be used.", word).
			WithHint(
				"The valid switches are --several, --hide-counts, --hide-names, --live, --answer=2, --closes-in=5m, " +
					"--quorum=5, --majority=two-thirds, --seats=2, --tellers=Ana,Bo, --exclude=Ana,Bo, --by-hands, " +
					"--place=\"Town hall\", --chair=Ana, --secretary=Bo and --conversation.")
	}
	return err
}

// namesIn returns the names in the value of a switch. A value in quotation marks is one name, which may have a comma.
func namesIn(word string) []string {
	_, value, _ := strings.Cut(word, "=")
	if strings.HasPrefix(value, `"`) {
		return []string{strings.Trim(value, `"`)}
	}
	return trimmed(strings.Split(value, ","))
}

func trimmed(parts []string) []string {
	for i := range parts {
		parts[i] = strings.TrimSpace(parts[i])
	}
	return parts
}
