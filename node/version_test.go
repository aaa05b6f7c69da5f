package node

import (
	"compress/gzip"
	"io"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"tertulia/chat"
)

// The order hashes are those that the program of then showed.
func TestVersionOneRoomsStayReadableAndWritable(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T) {
		cfg := loopback(t, "ana")
		unpackVersionOne(t, cfg.Dir)
		a := start(t, cfg)
		for _, c := range []struct {
			room, orderHash string
			texts           []string
		}{
			{"Café", "d93241fd8050fca1f5ba4c2b1a210ecbaf5615640a393ad622df9139b40252ac", []string{"hello from Ana", "hello from Bob", "now with another key"}},
			{"Leading", "e0ab6fc97d188294f9aff170988c1fb3d054d4a10f447bc124b439888381f2a1", []string{"in the order of a leader"}},
		} {
			messages := func() []chat.Message {
				p := must(a.Page(t.Context(), chat.PageQuery{Room: c.room, Limit: chat.MaxPage}))(t)
				return slices.DeleteFunc(p.Messages, func(m chat.Message) bool { return !m.Kind.Said() })
			}
			was := messages()
			if got := textsOf(was); !slices.Equal(got, c.texts) || was[len(was)-1].Hash != c.orderHash {
				t.Errorf("%s: %q with order hash %s", c.room, got, was[len(was)-1].Hash)
			}
			must(a.Send(t.Context(), chat.Draft{Room: c.room, Text: "of version two"}))(t)
			a.until("it is final", func() bool {
				now := messages()
				return len(now) == len(was)+1 && now[len(was)].State == chat.Final
			})
		}
		a.stop()
		a = a.again()
		p := must(a.Page(t.Context(), chat.PageQuery{Room: "Café", Limit: chat.MaxPage}))(t)
		if last := p.Messages[len(p.Messages)-1]; last.Text != "of version two" {
			t.Errorf("after a restart the last one is %q", last.Text)
		}
	})
}

func textsOf(messages []chat.Message) (texts []string) {
	for _, m := range messages {
		texts = append(texts, m.Text)
	}
	return texts
}

func unpackVersionOne(t *testing.T, dir string) {
	t.Helper()
	key := must(os.ReadFile("testdata/v1/identity.key"))(t)
	packed := must(os.Open("testdata/v1/tertulia.db.gz"))(t)
	defer packed.Close()
	database := must(io.ReadAll(must(gzip.NewReader(packed))(t)))(t)
	for name, b := range map[string][]byte{"identity.key": key, "tertulia.db": database} {
		if err := os.WriteFile(filepath.Join(dir, name), b, 0o600); err != nil {
			t.Fatal(err)
		}
	}
}
