// Makes the browser's Back button close a dialog first, then the conversation. Each layer has a history entry.
import { state, update, wide } from "../model/state";

/** Whether a history.go call made by syncHistory is still in progress. */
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
