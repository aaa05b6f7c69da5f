// Judge decides whether a group of nodes kept its promises. It imports nothing of
// this module, and reads only what a person could see: the lines that were handed to
// clients, and the JSON lines that clients and `tertulia history --json` printed.
//
//	go run ./e2e/judge DIR
//
// The files in DIR are named after a member, n1, and a client of it:
//
//	n1.ana.2.in    what the second process of the client was handed, as JSON lines
//	n1.ana.2.out   what that process printed
//	n1.3.history   the third history that was asked of n1
//	n1.end         its history at the end, when the faults were over and all was final
//	files/sent/ID  the file that was handed in with the client id ID
//	files/n1/ID    that file as n1 saved it at the end
//
// The exit status is 0 if all rules were kept. Else it is 1, and stdout names the
// first rule that was broken, with the lines that break it.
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
		if breach := rule.breach(r); breach != "" {
			fmt.Printf("broken: %s\n%s\n", rule.says, breach)
			os.Exit(1)
		}
	}
	fmt.Printf("all %d rules kept: %s\n", len(rules), r.size())
}
