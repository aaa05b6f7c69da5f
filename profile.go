//go:build profile

package main

import (
	"log"
	"net"
	"net/http"
	_ "net/http/pprof"
	"os"
)

// The build that `make profile` measures serves Go's profiles on the Unix socket that TERTULIA_PPROF names.
func init() {
	socket := os.Getenv("TERTULIA_PPROF")
	if socket == "" {
		return
	}
	l, err := net.Listen("unix", socket)
	if err != nil {
		log.Fatal(err)
	}
	go func() { log.Fatal(http.Serve(l, nil)) }()
}
