// Judge checks a recorded test run against Tertulia's delivery and ordering guarantees. It imports nothing
// from this module and reads only what a user could observe: the input given to clients, and the JSON lines
// printed by clients and by `tertulia history --json`.
//
//	go run ./e2e/judge DIR
//
// The files in DIR are named after a member (n1) and one of its clients (ana):
//
//	n1.ana.2.in    input of the client's second process, as JSON lines
//	n1.ana.2.out   output of that process
//	n1.3.history   the third history dump of n1
//	n1.end         history of n1 after all faults ended and every message was final
//	files/sent/ID  the file that was submitted with the client id ID
//	files/n1/ID    that file as n1 saved it at the end
//
// The exit status is 0 if all rules hold. Otherwise it is 1, and stdout shows the first violated rule with
// the offending lines.
package main

import (
	"fmt"
	"os"
)

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: judge DIR")
		os.Exit(2)
	}
	r, err := read(os.DirFS(os.Args[1]))
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(2)
	}
	for _, rule := range rules {
		if violation := rule.check(r); violation != "" {
			fmt.Printf("broken: %s\n%s\n", rule.statement, violation)
			os.Exit(1)
		}
	}
	fmt.Printf("all %d rules kept: %s\n", len(rules), r.summary())
}
