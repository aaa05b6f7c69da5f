// Package poster generates a printable web page that invites phones to a room. It depends on neither the
// toolkit nor the node.
package poster

import (
	"bytes"
	_ "embed" // for the page
	"fmt"
	"html/template"
	"strings"
	"time"

	"rsc.io/qr"

	"tertulia/internal/locale"
	"tertulia/internal/locale/zone"
	"tertulia/internal/view/action"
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
	if !expires.IsZero() {
		expires = zone.Local(expires)
	}
	var page bytes.Buffer
	err = template.Must(template.New("poster").Parse(source)).Execute(&page, map[string]any{
		"Language": lang,
		"Side":     code.Size + 2*quietZone,
		"Modules":  modules.String(),
		"Poster":   action.Poster(lang, room, address, anywhere, expires),
	})
	return page.Bytes(), err
}
