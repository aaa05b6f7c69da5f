// The lab's page. It displays runs that the server has simulated, and contains no rule of the protocol.
import { render } from "preact";
import { begin } from "./model/commands";
import { onUpdate, state } from "./model/state";
import { App, systemIsDark } from "./views/app";
import { words } from "./words/words";

function draw() {
  const root = document.documentElement;
  if (root.lang !== state.language) {
    root.lang = state.language;
    document.title = words().title;
  }
  root.style.colorScheme = state.theme ?? "";
  render(<App />, document.body);
}

onUpdate(draw);
systemIsDark.addEventListener("change", draw);
// Pasting the full address into an open tab changes only the fragment, which does not load the page again.
addEventListener("hashchange", () => location.reload());
begin();
