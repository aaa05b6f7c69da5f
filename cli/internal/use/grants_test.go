package use

import "testing"

func TestWebhookURLIsDerivedFromAPIListenAddress(t *testing.T) {
	for served, want := range map[string][2]string{
		"127.0.0.1:9000":      {"http://127.0.0.1:9000/v1/hooks/T", ""},
		"[::]:9000":           {"http://127.0.0.1:9000/v1/hooks/T", ""},
		"unix:/data/api.sock": {"http://127.0.0.1:8080/v1/hooks/T", "/data/api.sock"},
	} {
		if url, socket := hookURL(served, "T"); url != want[0] || socket != want[1] {
			t.Errorf("served on %s: %s, %s", served, url, socket)
		}
	}
}
