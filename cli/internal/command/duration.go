package command

import (
	"strings"
	"time"

	"github.com/spf13/cobra"

	"tertulia/internal/text/userinput"
)

// DurationFlag adds a flag for a length of time, in any spelling that [userinput.Duration] reads.
func DurationFlag(cmd *cobra.Command, p *time.Duration, name string, value time.Duration, usage string) {
	*p = value
	cmd.Flags().Var((*duration)(p), name, usage)
}

type duration time.Duration

func (v *duration) String() string { return time.Duration(*v).String() }
func (v *duration) Type() string   { return "duration" }

func (v *duration) Set(text string) error {
	d, err := userinput.Duration(text)
	*v = duration(d)
	return err
}

// DurationsFlag adds a flag for a list of durations, given separated by commas or by repeating the flag.
func DurationsFlag(cmd *cobra.Command, p *[]time.Duration, name string, value []time.Duration, usage string) {
	*p = value
	cmd.Flags().Var(&durations{all: p}, name, usage)
}

type durations struct {
	all   *[]time.Duration
	given bool
}

func (v *durations) Type() string { return "durationSlice" }

func (v *durations) String() string {
	var texts []string
	for _, d := range *v.all {
		texts = append(texts, d.String())
	}
	return "[" + strings.Join(texts, ",") + "]"
}

func (v *durations) Set(texts string) error {
	if !v.given {
		*v.all, v.given = nil, true
	}
	for text := range strings.SplitSeq(texts, ",") {
		d, err := userinput.Duration(text)
		if err != nil {
			return err
		}
		*v.all = append(*v.all, d)
	}
	return nil
}
