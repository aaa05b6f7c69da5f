package weblink

import "testing"

func TestABrowserGetsOnlyWebAddressesInPlainASCII(t *testing.T) {
	for link, want := range map[string]string{
		"HTTPS://example.org/a%2Fb?c=d&e=%20#f": "https://example.org/a%2Fb?c=d&e=%20#f",
		"http://[::1]:80/é?é#é":                 "http://[::1]:80/%C3%A9?%C3%A9#%C3%A9",
		"https://example.org/?a\u02ba":          "https://example.org/?a%CA%BA",
		`https://example.org/?" --flag`:         "https://example.org/?%22%20--flag",
		"https://example.org/100%?%PATH%":       "https://example.org/100%25?%25PATH%25",

		"file:///C:/a.exe": "", "ms-settings:display": "", "--help": "", `\\host\share`: "", "https:a": "",
		"https://a@example.org": "", "https://é.org": "", "": "",
	} {
		got := ""
		if u, err := ForBrowser(link); err == nil {
			got = u.String()
		}
		if got != want {
			t.Errorf("%q becomes %q, want %q", link, got, want)
		}
	}
}
