// The open conversation: header, banners, message list and composer.
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { chatShown, state, update, wide } from "../model/state";
import { act, go } from "../model/view";
import type { Head } from "../protocol";
import { t } from "../words";
import { attach } from "./attach";
import { Dock, Missed } from "./cardacts";
import { ClaimBar } from "./claim";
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
              <bdi>{head.title}</bdi>
              <small class={head.typing && state.online ? "accent" : ""}>{state.online ? head.state : t("NodeSeeking")}</small>
            </span>
          </button>
        </h1>
        <IconButton icon="search" label={t("Search")} onClick={() => openSheet(<Search room={room} />)} />
        <IconButton icon="more" label={t("PageMenu")} onClick={(event) => openSheet(<MainMenu at={below(event)} />)} />
      </header>
      <Pins key={`pins ${room}`} room={room} pins={head.pins ?? []} />
      <Dock room={room} />
      <Missed room={room} />
      <div role="status">
        <Banner text={state.online ? head.banner : state.expired ? "" : state.notice} />
      </div>
      {head.request && <Question room={room} yes={t("Accept")} />}
      {head.newcomers?.slice(0, 1).map(({ key, text }) => (
        <Question key={key} room={room} who={key} text={text} yes={t("LetIn")} />
      ))}
      {head.claim && <ClaimBar room={room} person={head.claim.key} text={head.claim.text} />}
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

export const Banner = ({ text }: { text?: string }) => (text ? <p class="banner">{text}</p> : null);

/** Shows a pinned message, initially the newest. A tap jumps to that message and shows the next older pin. */
function Pins({ room, pins }: { room: string; pins: NonNullable<Head["pins"]> }) {
  const [steps, setSteps] = useState(0);
  const index = pins.length - 1 - (steps % pins.length);
  const pin = pins[index];
  if (!pin) return null;
  const step = () => {
    go(room, pin.key);
    setSteps(steps + 1);
  };
  return (
    <button type="button" class="pins entry" onClick={step}>
      <span class="lines marked">
        <b>{pins.length > 1 ? t("PinnedOf", { Some: index + 1, All: pins.length }) : t("PinnedOne")}</b>
        <bdi>{pin.text}</bdi>
      </span>
      <Icon name="pin" />
    </button>
  );
}

function Question({ room, who, text, yes }: { room: string; who?: string; text?: string; yes: string }) {
  const answer = (yes: boolean) => () => act({ call: "admit", room, key: who, yes });
  return (
    <div class="banner buttons">
      <span class="grows">{text}</span>
      <button type="button" class="button primary" onClick={answer(true)}>
        {yes}
      </button>
      <button type="button" class="button" onClick={answer(false)}>
        {t("Refuse")}
      </button>
    </div>
  );
}
