package main

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"os"
	"regexp"
	"slices"
	"sync"
	"time"

	"github.com/google/pprof/profile"
)

// This file records the CPU profile for the profile-guided optimization (PGO) of release builds.

// profileTime is how long the nodes are profiled under each load.
const profileTime = 10 * time.Second

// loads lists what the nodes do while they are profiled.
var loads = []struct {
	order   string
	client  client
	authors int
}{
	{"leader", byStream, manyAuthors},
	{"leader", byStream, 1},
	{"leader", byJSON, fewAuthors},
	{"lamport", byCalls, fewAuthors},
}

// recordProfile writes the merged profile of all nodes under all loads to file. program must be built with the tag
// profile.
func recordProfile(ctx context.Context, program, dir, file string) error {
	var all []*profile.Profile
	for _, l := range loads {
		profiles, err := profileNodes(ctx, setup{file: program, order: l.order, client: l.client}, l.authors, dir)
		if err != nil {
			return err
		}
		all = append(all, profiles...)
	}
	merged, err := profile.Merge(all)
	if err != nil {
		return err
	}
	out, err := os.Create(file)
	if err != nil {
		return err
	}
	return errors.Join(merged.Write(out), out.Close())
}

// profileNodes starts a cluster with temporary data under dir, and returns the profile of each node.
func profileNodes(ctx context.Context, s setup, authors int, dir string) ([]*profile.Profile, error) {
	data, err := os.MkdirTemp(dir, "profile-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(data)
	c, err := s.start(ctx, data)
	defer c.end()
	if err != nil {
		return nil, err
	}
	profiles := make([]*profile.Profile, size)
	errs := make([]error, size+1) // one for each node, and the last for the authors
	var fetches sync.WaitGroup
	for i := range size {
		socket := c.(*tertulia).profileSocket(i)
		fetches.Go(func() { profiles[i], errs[i] = fetchProfile(ctx, socket) })
	}
	_, errs[size] = throughput(ctx, c, authors, profileTime)
	fetches.Wait()
	return profiles, errors.Join(errs...)
}

// fetchProfile has the node behind a Unix socket record a CPU profile for profileTime, and returns the reduced profile.
func fetchProfile(ctx context.Context, socket string) (*profile.Profile, error) {
	dial := func(ctx context.Context, _, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, "unix", socket)
	}
	node := http.Client{Transport: &http.Transport{DialContext: dial, DisableKeepAlives: true}}
	res, err := node.Get(fmt.Sprintf("http://node/debug/pprof/profile?seconds=%.0f", profileTime.Seconds()))
	if err != nil {
		return nil, fmt.Errorf("was the program built with the tag profile? %w", err)
	}
	defer res.Body.Close()
	p, err := profile.Parse(res.Body)
	if err == nil {
		reduce(p)
	}
	return p, err
}

// reduce keeps only what the compiler reads: the names and lines of each sample's innermost two frames. The profile
// then is small, and has no path, address or time of this machine.
func reduce(p *profile.Profile) {
	p.Mapping = nil
	p.TimeNanos = 0
	for _, l := range p.Location {
		l.Mapping = nil
		l.Address = 0
	}
	for _, s := range p.Sample {
		s.Location = s.Location[:min(2, len(s.Location))]
		s.Label = nil
		s.NumLabel = nil
	}
	p.Sample = slices.DeleteFunc(p.Sample, func(s *profile.Sample) bool {
		return slices.ContainsFunc(s.Location, isInHash)
	})
}

// isInHash reports whether l is in the standard library's SHA-2. If the compiler inlines more there, the constructors
// become too large to be inlined themselves, and every hash allocates its state on the heap.
func isInHash(l *profile.Location) bool {
	return slices.ContainsFunc(l.Line, func(line profile.Line) bool {
		return hashPackage.MatchString(line.Function.Name)
	})
}

var hashPackage = regexp.MustCompile(`^crypto/(internal/fips140/)?sha(256|512)\.`)
