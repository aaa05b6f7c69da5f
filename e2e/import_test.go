//go:build e2e

package e2e

import (
	"bufio"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"
)

var (
	rowsFlag = flag.Int("rows", 0, "measure an import of so many rows")
	fromFlag = flag.String("from", "history", "the format of that import: history or telegram")
)

// writeRows writes a history with eight of 50,000 words in each message. In Telegram's, every fifth answers an earlier one.
func writeRows(t *testing.T, path string, rows int) {
	f, err := os.Create(path)
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	out, random, telegram := bufio.NewWriter(f), rand.New(rand.NewPCG(1, 2)), *fromFlag == "telegram"
	begin, end := "[", "]"
	if telegram {
		begin, end = `{"name":"rows","type":"private_group","id":1,"messages":[`, "]}"
	}
	for i := 1; i <= rows; i, begin = i+1, "," {
		text, at := "", time.Unix(1_600_000_000+int64(i), 0).UTC()
		for range 8 {
			text += fmt.Sprintf("w%x ", random.IntN(50_000))
		}
		if !telegram {
			fmt.Fprintf(out, `%s{"type":"CHAT","sender":"P%d","message":%q,"timestamp":%d.5,"msg_id":"n1_%d","lamport_ts":%[5]d,"origin_node":"n1"}`+"\n", begin, i%20, text, at.Unix(), i)
			continue
		}
		fmt.Fprintf(out, `%s{"id":%d,"type":"message","date":%q,"date_unixtime":"%d","from":"P%d","from_id":"user%[5]d","text":%q`, begin, i, at.Format("2006-01-02T15:04:05"), at.Unix(), i%20, text)
		if i%5 == 0 {
			fmt.Fprintf(out, `,"reply_to_message_id":%d`, 1+random.IntN(i-1))
		}
		out.WriteString("}\n")
	}
	out.WriteString(end)
	if err := out.Flush(); err != nil {
		t.Fatal(err)
	}
}

func TestTheCostOfAnImport(t *testing.T) {
	if *rowsFlag == 0 {
		t.Skip("a measurement: -rows 100000")
	}
	path, m := filepath.Join(t.TempDir(), "result.json"), newMember(t, "n1")
	writeRows(t, path, *rowsFlag)
	up := func(what string) {
		began := time.Now()
		m.up()
		t.Logf("%s: ready after %.2f s, with %d MB", what, time.Since(began).Seconds(), memoryOf(t, m.cmd.Process.Pid, "VmHWM:"))
	}
	up("an empty node")
	for _, what := range []string{"the import", "the same again"} {
		node := m.cmd.Process.Pid
		began, before := time.Now(), spent(t, node)
		cmd := m.inside(m.program(), "import", "--data", m.dir, path)
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, out)
		}
		t.Logf("%s: %.1f s; the node takes %.1f s and %d MB, the command %.1f s and %d MB", what, time.Since(began).Seconds(),
			(spent(t, node) - before).Seconds(), memoryOf(t, node, "VmHWM:"),
			(cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds(), cmd.ProcessState.SysUsage().(*syscall.Rusage).Maxrss>>10)
	}
	m.stop()
	up("a node with the archive")
}
