package serve

import (
	"context"
	"fmt"

	"github.com/spf13/cobra"

	"tertulia/chat"
	"tertulia/chat/jsonline"
	"tertulia/cli/internal/browser"
	"tertulia/cli/internal/command"
	"tertulia/storage"
)

// openCommand returns `tertulia open`. Its parent's flags fill f.
func openCommand(env command.Env, f *nodeFlags) *cobra.Command {
	var data string
	var json bool
	cmd := &cobra.Command{
		Use:   "open",
		Short: "Open your conversations in this computer's browser, starting a node if needed",
		Long: "Open your conversations in the default browser, or in the browser set in BROWSER. " +
			"The address works for one browser only.\n" +
			"If no node is running on the data directory, this command runs a node until you press Ctrl+C, " +
			"with the settings\n" +
			"from the environment and --config.",
	}
	command.NodeFlags(cmd, &data, &json)
	cmd.RunE = env.Action(func(ctx context.Context, _ []string) error {
		if err := command.CheckData(data); err != nil {
			return err
		}
		c, err := command.AwaitLocal(ctx, data)
		if err == nil {
			defer c.Close()
			return showPage(ctx, env, c, json)
		}
		if chat.CodeOf(err) != chat.CodeUnreachable || storage.InUse(data) {
			return err
		}
		settings := cmd.Root().Flags()
		for _, name := range []string{"data", "config"} {
			if given := cmd.Flag(name); given.Changed {
				if err := settings.Set(name, given.Value.String()); err != nil {
					return err
				}
			}
		}
		if err := command.ApplyConfig(settings, env.Getenv); err != nil {
			return err
		}
		f.headless, f.tray = true, false
		f.whenUp = func(ctx context.Context, n chat.Phones) error {
			env.Tell("Tertulia is running until you press Ctrl+C. Keep this terminal open.", "")
			return showPage(ctx, env, n, json)
		}
		return runNode(ctx, env, Desktop{}, *f, "")
	})
	return cmd
}

// showPage prints a URL that admits one browser on this computer, and opens it. A missing browser is not an
// error, because the user can open the URL by hand.
func showPage(ctx context.Context, env command.Env, n chat.Phones, json bool) error {
	address, err := n.OpenPhones(ctx, chat.PhoneOptions{Mine: true, Local: true})
	if err != nil {
		return err
	}
	if json {
		err = jsonline.Write(env.Out, struct {
			URL string `json:"url"`
			ID  string `json:"id"`
		}{address.URL, address.ID})
	} else {
		_, err = fmt.Fprintln(env.Out, address.URL)
	}
	if err != nil {
		return err
	}
	if err := browser.Open(ctx, address.URL, env.Getenv); err != nil {
		env.Tell(browser.Explain(err))
	}
	return nil
}
