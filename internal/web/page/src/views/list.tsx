// The message list: the rows from the node, followed by unsent drafts.
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { type Item, idPrefix, unsent } from "../model/outbox";
import { changesOn, plainBody, withChanges } from "../model/pending";
import { state, touch, update } from "../model/state";
import { go } from "../model/view";
import { line, tell } from "../net/calls";
import type { Aim, Row } from "../protocol";
import { lang, sizeInWords, t } from "../words";
import { IconButton } from "./icons";
import { invite } from "./lazy";
import { report } from "./report";
import { RowView } from "./row";
import { Scroller } from "./scroller";
import { stepFocus } from "./sheet";

let scroller: Scroller | undefined;
let followed: Aim | undefined;
/** The connection on which the newest rows were last requested. */
let askedOn: typeof line;

/** Scrolls to the last loaded row immediately, and to the newest message once the page is connected. */
export function toEnd(): void {
  askedOn = undefined;
  update({ seeksEnd: state.head.newer || !state.online });
  scroller?.follow({ kind: "end" });
}

function seekEnd() {
  if (!state.online) return scroller?.restore();
  scroller?.follow({ kind: "end" });
  if (!state.head.newer) update({ seeksEnd: false });
  else if (askedOn !== line) tell({ call: "newest" });
  askedOn = line;
}

/** Focuses a message and anchors its scroll position, just before it expands and its expand button disappears. */
function unfold(key: string): void {
  const row = scroller?.messages().find((row) => row.dataset.key === key);
  row?.focus({ preventScroll: true });
  if (row) scroller?.hold(row);
}

function rowOf({ draft, quote, file }: Item, first: boolean, last: boolean): Row {
  const text = draft.card?.title ?? draft.text;
  return {
    key: "",
    kind: "message",
    mine: true,
    clientId: draft.clientId,
    text,
    body: plainBody(text),
    clock: new Date(draft.written).toLocaleTimeString(lang, { hour: "2-digit", minute: "2-digit", hourCycle: "h23" }),
    file: file && { name: file.name, status: sizeInWords(file.size), picture: file.picture },
    quote,
    first,
    last,
  };
}

/** Returns a row's render key. A draft and the row that replaces it share a key, so that the element is reused. */
const identity = (row: Row) => (row.clientId?.startsWith(idPrefix) ? row.clientId : `${row.kind} ${row.key}`);

export function List({ room }: { room: string }) {
  const { head, rows } = state;
  const box = useRef<HTMLDivElement>(null);
  const [following, setFollowing] = useState(true);
  if (box.current) scroller?.note();

  const moved = () => {
    if (!scroller) return;
    setFollowing(scroller.following);
    report(scroller);
  };
  useLayoutEffect(() => {
    const list = box.current;
    if (!list?.firstElementChild) return;
    const mine = new Scroller(list, () => !state.head.newer || !!state.seeksEnd);
    scroller = mine;
    const watcher = new ResizeObserver(() => {
      mine.restore();
      moved();
    });
    watcher.observe(list);
    watcher.observe(list.firstElementChild);
    return () => watcher.disconnect();
  }, []);
  useLayoutEffect(() => {
    if (state.seeksEnd) seekEnd();
    else if (state.aim && state.aim !== followed) scroller?.follow(state.aim);
    else scroller?.restore();
    followed = state.aim;
    moved();
  });

  const onScroll = () => {
    scroller?.note();
    moved();
  };
  const down = () => {
    const marker = box.current?.querySelector(".unread")?.getBoundingClientRect();
    if (head.skipped) tell({ call: "newest" });
    else if (head.unread && marker && marker.top > innerHeight) tell({ call: "unread" });
    else toEnd();
    if (!touch) box.current?.focus();
    onScroll();
  };
  const { mention, skipped } = head;
  const unread = skipped ? undefined : head.unread;
  const unseen = mention && !(following && rows.slice(-1)[0]?.key === mention); // the newest row is about to scroll into view
  const waiting = unsent();
  const afterMine = rows[rows.length - 1]?.mine;
  const drafts = waiting.map((item, i) => ({ item, row: rowOf(item, i === 0 && !afterMine, i === waiting.length - 1) }));
  const all: { row: Row; item?: Item }[] = [...rows.map((row) => ({ row: withChanges(row) })), ...drafts];
  const unused = state.online && !head.older && !head.newer && !all.some(({ row }) => row.kind === "message");
  return (
    <div class="list">
      <div
        ref={box}
        class="scrolls"
        role="region"
        aria-label={t("PageMessages")}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: the list is one tab stop, and arrows move within it
        tabIndex={0}
        onScroll={onScroll}
        onKeyDown={onKey}
      >
        <ol>
          {all.map(({ row, item }) => (
            <RowView key={identity(row)} room={room} row={row} item={item} waiting={changesOn(row)} onGrow={unfold} />
          ))}
        </ol>
      </div>
      {unused && (
        <div class="unused">
          {all.length === 0 && <p class="pill">{t("NoMessages")}</p>}
          {head.mayInvite && (
            <button type="button" class="button primary" onClick={() => invite("invite", room)}>
              {t("Invite")}
            </button>
          )}
        </div>
      )}
      {unseen && (
        <button type="button" class="round down at" aria-label={t("PageMention")} onClick={() => go(room, mention)}>
          @
        </button>
      )}
      {skipped && (
        <IconButton
          icon="down"
          class="down up"
          label={`${t("NewLine")}: ${head.unread}`}
          onClick={() => tell({ call: "unread" })}
        >
          <span class="badge">{head.unread}</span>
        </IconButton>
      )}
      {!following && (
        <IconButton icon="down" class="down" label={unread ? `${t("NewMessages")}: ${unread}` : t("NewMessages")} onClick={down}>
          {unread && <span class="badge">{unread}</span>}
        </IconButton>
      )}
    </div>
  );
}

/** Up and down move among the messages; left and right among the links and buttons of one. */
function onKey(event: KeyboardEvent) {
  if (!scroller || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return;
  const all = scroller.messages();
  const row = (event.target as Element).closest<HTMLElement>("[data-key]");
  const at = row ? all.indexOf(row) : -1;
  const to = { ArrowUp: at - 1, ArrowDown: at + 1, Home: 0, End: all.length - 1 }[event.key];
  const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
  if (to !== undefined) {
    const next = row || !event.key.startsWith("Arrow") ? all[to] : scroller.visible().pop();
    next?.focus({ preventScroll: true });
    next?.scrollIntoView({ block: "nearest" });
  } else if (step && row) stepFocus([row, ...row.querySelectorAll("a, button:enabled")], step);
  else return;
  event.preventDefault();
}
