// The root component: the current screen, with dialogs and toasts on top.
import { useLayoutEffect } from "preact/hooks";
import { panelShown } from "../model/panel";
import { chatShown, state, toastIsInChat, wide } from "../model/state";
import { t } from "../words";
import { Chat } from "./chat";
import { Door, HandoverQuestion } from "./door";
import { later, loadLater } from "./lazy";
import { signature } from "./row";
import { restoreFocus } from "./sheet";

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
  // A visitor's page loads the further views once it is connected, so that they are there if its member goes off.
  const needsLater = door?.mine || door?.projector || state.online;
  useLayoutEffect(() => {
    if (needsLater) void loadLater();
  }, [needsLater, state.online]);
  if (state.handover) return <HandoverQuestion {...state.handover} />;
  return (
    <>
      <div class="screens" inert={!!sheet} aria-hidden={!!sheet || undefined}>
        {stage === "in" && door?.mine && (wide.matches || !chatShown()) && later && <later.Rooms />}
        {stage === "in" ? <Chat /> : stage === "wall" && state.wall && later ? <later.WallView wall={state.wall} /> : <Door />}
        {stage === "in" && head.room && panelShown() && later && <later.Panel key={head.room} room={head.room} />}
      </div>
      {sheet}
      {(stage === "in" || sheet) && <link rel="stylesheet" href="later.css" />}
      <div class="toast" role="status">
        {state.toast && !toastIsInChat() && <p dir="auto">{state.toast}</p>}
      </div>
      <div class="unseen" aria-live="polite">
        {state.news.map((row) => (
          <p key={row.key}>{`${signature(row)}: ${row.note ?? (row.text || row.file?.name)}`}</p>
        ))}
      </div>
    </>
  );
}
