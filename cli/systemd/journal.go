package systemd

import "io"

// Journal returns a writer for log lines that start with their level, such as WRN. It prefixes each line with
// the matching journal priority; see sd-daemon(3).
func Journal(w io.Writer) io.Writer { return journal{w} }

type journal struct{ io.Writer }

// priorities maps log levels to syslog priority prefixes.
var priorities = map[string]string{"DBG": "<7>", "INF": "<6>", "WRN": "<4>", "ERR": "<3>"}

func (j journal) Write(line []byte) (int, error) {
	priority := priorities[string(line[:min(3, len(line))])]
	if _, err := j.Writer.Write(append([]byte(priority), line...)); err != nil {
		return 0, err
	}
	return len(line), nil
}
