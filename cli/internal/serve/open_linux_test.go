package serve

import (
	"bufio"
	"bytes"
	"context"
	"io"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"tertulia/api/apitest"
	"tertulia/chat"
	"tertulia/cli/internal/command"
	"tertulia/storage"
)

func TestOpenPrintsTheAddressAlsoWithoutABrowser(t *testing.T) {
	const link = "http://127.0.0.1:9/#code"
	n := apitest.Phones{Node: apitest.New(), Addresses: []chat.PhoneAddress{{ID: "ab12", URL: link}}}
	status, out, told := commands.Ask(t, n, "open")
	if status != command.ExitDone || out != link+"\n" || !strings.HasPrefix(told, "No browser could be started") {
		t.Errorf("exits %d, prints %q and tells %q", status, out, told)
	}
	if asked := n.Calls(); !slices.Equal(asked, []string{"open phones {Room: Mine:true Local:true Expires:0s Projector:false}"}) {
		t.Errorf("asks %q", asked)
	}
	if _, out, _ := commands.Ask(t, n, "open", "--json"); out != `{"url":"`+link+`","id":"ab12"}`+"\n" {
		t.Errorf("prints %q", out)
	}
}

func TestOpenRunsANodeWithItsSettingsUntilItIsInterrupted(t *testing.T) {
	dir, config := filepath.Join(t.TempDir(), "data"), filepath.Join(t.TempDir(), "config.toml")
	settings := "data = '" + dir + "'\nno-mdns = true\nno-dht = true\nlisten = '/ip4/127.0.0.1/tcp/0'\nweb = '127.0.0.1:0'\ntray = true\njson = true\n"
	if err := os.WriteFile(config, []byte(settings), 0o600); err != nil {
		t.Fatal(err)
	}
	variables := map[string]string{"BROWSER": "true", "TERTULIA_LOG": "error"}
	out, printed := io.Pipe()
	var told bytes.Buffer
	env := command.Env{
		Name: "tertulia", Args: []string{"open", "--config", config}, Commands: commands, In: new(bytes.Buffer), Out: printed, Err: &told,
		Getenv: func(name string) (string, bool) { return variables[name], variables[name] != "" },
	}
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	status := make(chan int, 1)
	go func() {
		status <- env.Run(ctx)
		printed.Close()
	}()
	link, err := bufio.NewReader(out).ReadString('\n')
	if err != nil {
		t.Fatalf("exits %d, tells %s", <-status, &told)
	}
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, strings.TrimSpace(link), nil)
	if err != nil {
		t.Fatal(err)
	}
	page, err := new(http.Transport).RoundTrip(request)
	if err != nil {
		t.Fatal(err)
	}
	page.Body.Close()
	if page.StatusCode >= http.StatusBadRequest || !storage.InUse(dir) {
		t.Errorf("%s answers %s; a node runs on the data: %t", link, page.Status, storage.InUse(dir))
	}
	interrupt()
	if got := <-status; got != command.ExitDone || told.String() != "Tertulia is running until you press Ctrl+C. Keep this terminal open.\n" || storage.InUse(dir) {
		t.Errorf("exits %d, tells %s", got, &told)
	}
}
