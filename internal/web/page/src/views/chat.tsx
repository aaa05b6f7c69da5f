// The open conversation: header, bars, message list and composer.
import { useLayoutEffect, useRef } from "preact/hooks";
import { chatShown, state, update, wide } from "../model/state";
import { t } from "../words";
import { attach } from "./attach";
import { Bars } from "./bars";
import { Composer } from "./composer";
import { Avatar } from "./face";
import { Icon, IconButton } from "./icons";
import { List } from "./list";
import { Members } from "./members";
import { MainMenu } from "./menu";
import { Search } from "./search";
import { below, openSheet } from "./sheet";

export function Chat() {
  const { head, door } = state;
  const { room } = head;
  const closed = state.expired ?? head.closed;
  const shown = chatShown();
  const main = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    if (door?.mine && shown && document.activeElement === document.body) main.current?.focus();
  }, [shown, head.request, head.newcomers?.[0]?.key, head.claim?.key]); // an answered question takes the focused button with it
  if (!room) {
    return (
      <main ref={main} tabIndex={-1} class={shown ? "chat empty" : "chat behind"}>
        <p class="pill">{!state.online ? t("NodeSeeking") : state.rooms.length > 0 ? t("PageChoose") : t("FirstRoom")}</p>
      </main>
    );
  }
  const take = (event: Event, data: DataTransfer | null) => {
    if (!data?.files.length) return;
    event.preventDefault();
    if (!closed) attach([...data.files]);
  };
  return (
    <main
      ref={main}
      tabIndex={-1}
      class={shown ? "chat" : "chat behind"}
      onDragOver={(event) => event.dataTransfer?.types.includes("Files") && event.preventDefault()}
      onDrop={(event) => take(event, event.dataTransfer)}
      onPaste={(event) => take(event, event.clipboardData)}
    >
      <header class="bar">
        {door?.mine && !wide.matches && <IconButton icon="back" label={t("Back")} onClick={() => update({ listing: true })} />}
        <h1 class="grows">
          <button type="button" class="entry" onClick={() => openSheet(<Members room={room} />)}>
            {head.face && <Avatar face={head.face} room={room} />}
            <span class="lines">
              <span class="split">
                <bdi>{head.title}</bdi>
                {head.timer && (
                  <span class="timer-mark" role="img" aria-label={head.timer} title={head.timer}>
                    <Icon name="M12 6a7.5 7.5 0 1 0 0 15 7.5 7.5 0 0 0 0-15m0 4v4M9 2.5h6" />
                  </span>
                )}
              </span>
              <small class={head.typing && state.online ? "accent" : ""}>{state.online ? head.state : t("NodeSeeking")}</small>
            </span>
          </button>
        </h1>
        <IconButton icon="search" label={t("Search")} onClick={() => openSheet(<Search room={room} />)} />
        <IconButton icon="more" label={t("PageMenu")} onClick={(event) => openSheet(<MainMenu at={below(event)} />)} />
      </header>
      <Bars key={`bars ${room}`} room={room} />
      <List key={room} room={room} />
      {closed ? (
        <p class="closed" role="status">
          {closed}
        </p>
      ) : (
        <Composer key={`composer ${room}`} room={room} />
      )}
    </main>
  );
}
