// The browser's Back closes a sheet, then a conversation. Each of these layers has an entry in the history.
import { state, update, wide } from "../model/state";

/** Our own step back is under way. */
let moving = false;

const depth = (): number => history.state?.depth ?? 0;
const layers = () => Number(!!state.sheet) + Number(!!state.door?.mine && !state.listing && !wide.matches);

export function syncHistory(): void {
  if (moving) return;
  for (let next = depth() + 1; next <= layers(); next++) history.pushState({ depth: next }, "");
  moving = depth() > layers();
  if (moving) history.go(layers() - depth());
}

history.replaceState(null, "");
addEventListener("popstate", () => {
  if (!moving && depth() < layers()) update(state.sheet ? { sheet: undefined } : { listing: true });
  moving = false;
  update();
});
