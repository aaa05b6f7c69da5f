// Package poster generates a printable web page that invites phones to a room. It depends on neither the
// toolkit nor the node.
package poster

import (
	"bytes"
	_ "embed" // for the page
	"fmt"
	"html/template"
	"slices"
	"strings"
	"time"

	"rsc.io/qr"

	"tertulia/internal/locale"
	"tertulia/internal/locale/phrase"
	"tertulia/internal/locale/zone"
	"tertulia/internal/text/markup"
)

//go:embed poster.html
var source string

// quietZone is the margin that readers of a QR code need, in modules.
const quietZone = 4

// Page returns a self-contained HTML poster for a room's address. A zero expires means that the address never
// expires. If anywhere is set,
// the address works through a mailbox, so the page does not mention the Wi-Fi.
func Page(lang locale.Language, room, address string, anywhere bool, expires time.Time) ([]byte, error) {
	code, err := qr.Encode(address, qr.M)
	if err != nil {
		return nil, fmt.Errorf("poster: %w", err)
	}
	var modules strings.Builder
	for y := range code.Size {
		for x := range code.Size {
			if code.Black(x, y) {
				fmt.Fprintf(&modules, "M%d %dh1v1h-1z", x+quietZone, y+quietZone)
			}
		}
	}
	expiry := lang.Tr(phrase.Always)
	if t := zone.Local(expires); !expires.IsZero() { // use the full date, since a printout is read on later days
		expiry = lang.Tr(phrase.Expires, locale.Args{"When": lang.Date(t, time.Time{}) + ", " + locale.Clock(t)})
	}
	steps, advice := []string{lang.Tr(phrase.PosterWiFi), lang.Tr(phrase.PosterScan), lang.Tr(phrase.PosterName)}, phrase.PosterAdvice
	if anywhere {
		steps, advice = steps[1:], phrase.AnywherePoster
	}
	var page bytes.Buffer
	err = template.Must(template.New("poster").Parse(source)).Execute(&page, map[string]any{
		"Language": lang, "Room": markup.VisibleLine(room), "Side": code.Size + 2*quietZone, "Modules": modules.String(),
		"Join": lang.Tr(phrase.PosterJoin), "Steps": steps,
		"Advice": lang.Tr(advice), "Type": lang.Tr(phrase.PosterType), "Address": Typed(address), "Expiry": expiry,
	})
	return page.Bytes(), err
}

// Typed splits an address into lines for manual typing. The code after "#" is grouped in fours, with dashes
// that the phone page ignores.
func Typed(address string) []string {
	const group, groupsInLine = 4, 4
	front, code, _ := strings.Cut(address, "#")
	var groups []string
	for g := range slices.Chunk([]byte(code), group) {
		groups = append(groups, string(g)+"-")
	}
	lines := []string{front + "#"}
	for line := range slices.Chunk(groups, groupsInLine) {
		lines = append(lines, strings.Join(line, ""))
	}
	lines[len(lines)-1] = strings.TrimSuffix(lines[len(lines)-1], "-")
	return lines
}
