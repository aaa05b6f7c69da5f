// The list of the person's own conversations, with the search in all of them.
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { savedText } from "../model/compose";
import { state, update, wide } from "../model/state";
import { go } from "../model/view";
import type { Room } from "../protocol";
import { t } from "../words";
import { Banner } from "./bars";
import { openMenu } from "./dialog";
import { Avatar } from "./face";
import { Icon, IconButton } from "./icons";
import { askToCreate, askToJoin } from "./invite";
import { MainMenu } from "./menu";
import { onRoomKey } from "./roomkeys";
import { Hits, useAnswer } from "./search";
import { SearchField } from "./searchfield";
import { below, openSheet } from "./sheet";
import { useSteadyRooms } from "./steady";

const maxDraftChars = 100;

export function Rooms() {
  const [text, setText] = useState("");
  const wanted = text.trim().toLowerCase();
  const call = wanted ? ({ call: "search", text } as const) : undefined;
  const answer = useAnswer(call);
  const hits = answer?.hits ?? [];
  const { unreadOnly = false } = state;
  // The open room stays, because reading it would otherwise remove it under the pointer.
  const passes = (room: Room) =>
    wanted || !unreadOnly || room.unread || room.marked || (wide.matches && room.id === state.head.room);
  const { rooms: ordered, ...pointerHandlers } = useSteadyRooms();
  const rooms = ordered.filter((room) => passes(room) && room.title.toLowerCase().includes(wanted));
  const archived = wanted || unreadOnly ? [] : rooms.filter((room) => room.archived);
  const viewOf = (room: Room) => <RoomView key={room.id} room={room} onOpen={() => setText("")} />;
  const nav = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    if (!wide.matches && document.activeElement === document.body) nav.current?.focus();
    const onKey = (event: KeyboardEvent) => nav.current && onRoomKey(nav.current, event);
    addEventListener("keydown", onKey, true);
    return () => removeEventListener("keydown", onKey, true);
  }, []);
  return (
    <nav ref={nav} tabIndex={-1} class="rooms" aria-label={t("Rooms")}>
      <div class="bar">
        <h1 class="grows">{state.online ? t("Rooms") : t("NodeSeeking")}</h1>
        <IconButton
          icon="filter"
          label={t("OnlyUnread")}
          aria-pressed={unreadOnly}
          onClick={() => update({ unreadOnly: !unreadOnly })}
        />
        <IconButton icon="plus" label={t("NewRoom")} onClick={askToCreate} />
        <IconButton icon="more" label={t("Settings")} onClick={(event) => openSheet(<MainMenu at={below(event)} general />)} />
      </div>
      {!wide.matches && <Banner text={state.notice} />}
      <SearchField
        label={t("SwitchHint")}
        hint={t("Search")}
        text={text}
        setText={setText}
        answer={answer}
        found={rooms.length + hits.length}
      />
      <ul class="scrolls" {...pointerHandlers}>
        {archived.length > 0 && (
          <li>
            <details>
              <summary class="entry">{t("ArchivedRooms")}</summary>
              <ul>{archived.map(viewOf)}</ul>
            </details>
          </li>
        )}
        {rooms.filter((room) => !archived.includes(room)).map(viewOf)}
        <Hits call={call} answer={answer} />
        {state.online && !wanted && rooms.length === 0 && (
          <li class="facts">{unreadOnly ? t("NothingUnread") : t("NoRoomsYet")}</li>
        )}
      </ul>
      <button type="button" class="button" onClick={() => askToJoin()}>
        <Icon name="join" />
        {t("JoinRoom")}
      </button>
    </nav>
  );
}

const RoomView = ({ room, onOpen }: { room: Room; onOpen: () => void }) => (
  <li>
    <button
      type="button"
      class="entry"
      aria-current={wide.matches && room.id === state.head.room}
      onClick={() => {
        onOpen();
        go(room.id);
      }}
      onContextMenu={(event) => {
        event.preventDefault();
        void openMenu({ menu: "room", room: room.id }, { at: { x: event.clientX, y: event.clientY, held: true } });
      }}
    >
      <Avatar face={room.face} room={room.id} />
      <span class="lines">
        <span class="split">
          <bdi>{room.title}</bdi>
          <small>{room.clock}</small>
        </span>
        <span class="split">
          <Preview room={room} />
          {room.muted && <Icon name="muted" />}
          {room.pinned && <Icon name="pin" />}
          {(room.unread || room.marked || room.mentioned) && (
            <span class={room.muted ? "badge quiet" : "badge"}>
              <span class="unseen">{t("NewLine")}: </span>
              {room.mentioned && "@ "}
              {room.unread}
            </span>
          )}
        </span>
      </span>
    </button>
  </li>
);

/** Shows the last message of a room, or its draft unless the room is on screen. */
function Preview({ room }: { room: Room }) {
  const draft = wide.matches && room.id === state.head.room ? "" : savedText(room.id).trim().slice(0, maxDraftChars);
  return (
    <small class="grows">
      {draft ? <b>{t("Draft")} </b> : room.who && <bdi>{room.who.replace(/:?\s*$/, ": ")}</bdi>}
      <bdi>{draft || room.preview}</bdi>
    </small>
  );
}
