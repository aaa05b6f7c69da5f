package weblink

import "testing"

func TestOnlyMailtoLinksWithOneAddressAndNoParametersAreOpened(t *testing.T) {
	for link, opens := range map[string]bool{
		"mailto:ana+x@example.org": true, "https://example.org": true,
		"mailto:ana@example.org?attach=/etc/passwd": false, "mailto:a@example.org,b@example.org": false, "mailto:-x@example.org": false, "mailto:": false,
	} {
		if u, err := ToOpen(link); (err == nil) != opens || opens && u.String() != link {
			t.Errorf("%q opens as %v, %v", link, u, err)
		}
	}
}
