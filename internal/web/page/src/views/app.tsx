// The root component: the current screen, with dialogs and toasts on top.
import { useLayoutEffect } from "preact/hooks";
import { panelShown } from "../model/panel";
import { chatShown, state, wide } from "../model/state";
import { t } from "../words";
import { Chat } from "./chat";
import { Door } from "./door";
import { Panel } from "./panel";
import { Rooms } from "./rooms";
import { signature } from "./row";
import { restoreFocus } from "./sheet";
import { WallView } from "./wall";

export function App() {
  const { stage, door, head, sheet } = state;
  const title = head.title ?? door?.room ?? t("AppName");
  const unread = door?.mine ? head.allUnread : head.unread;
  useLayoutEffect(() => {
    document.title = unread ? `(${unread}) ${title}` : title;
  }, [title, unread]);
  useLayoutEffect(() => {
    if (!sheet) restoreFocus();
  }, [sheet]);
  return (
    <>
      <div class="screens" inert={!!sheet} aria-hidden={!!sheet || undefined}>
        {stage === "in" && door?.mine && (wide.matches || !chatShown()) && <Rooms />}
        {stage === "in" ? <Chat /> : stage === "wall" && state.wall ? <WallView wall={state.wall} /> : <Door />}
        {stage === "in" && head.room && panelShown() && <Panel key={head.room} room={head.room} />}
      </div>
      {sheet}
      {(stage === "in" || sheet) && <link rel="stylesheet" href="later.css" />}
      <div class="toast" role="status">
        {state.toast && <p dir="auto">{state.toast}</p>}
      </div>
      <div class="unseen" aria-live="polite">
        {state.news.map((row) => (
          <p key={row.key}>{`${signature(row)}: ${row.note ?? (row.text || row.file?.name)}`}</p>
        ))}
      </div>
    </>
  );
}
