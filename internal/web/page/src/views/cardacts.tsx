// The dialogs for card actions, and the dock that shows open cards above the conversation.
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import { cardOf, play, submit } from "../model/cards";
import { dismiss, missedIn } from "../model/missed";
import { newId } from "../model/outbox";
import { openVotes, reason, state, toast } from "../model/state";
import { line, offline } from "../net/calls";
import { download } from "../net/transfer";
import type { Action, Card, Move } from "../protocol";
import { t } from "../words";
import { CardBody, type CardProps, Closing, Countdown, useUpdates } from "./card";
import { useDueBallot } from "./cardballot";
import { IconButton } from "./icons";
import { openMenu } from "./lazy";
import { Reading } from "./reading";
import { saveFile } from "./save";
import { useAnswer } from "./search";
import { Choice, closeSheet, confirm, openSheet, Prompt, Sheet } from "./sheet";

const speakingSeconds = [30, 60, 120, 180, 300, 600];
const vibrationMs = [300, 150, 300];

/** Shows a card and performs the actions that the person chooses on it. */
export const CardView = ({ room, card, inRow }: CardProps & { room: string }) => (
  <CardBody
    card={card}
    inRow={inRow}
    onAction={(action, giver) => perform(room, card, action, giver)}
    onShowAll={() => openCards(room, [card.id])}
  />
);

function perform(room: string, card: Card, action: Action, giver?: string): void {
  const { label, choices, item, sure, abstain, totals, cast, path = [] } = action;
  const { id } = card;
  const moveWith = (more?: Partial<Move>) => ({ do: action.do ?? "", choices, item, abstain, totals, cast, for: giver, ...more });
  const move = (more?: Partial<Move>) => void play(room, id, moveWith(more));
  const needs = {
    choices: () =>
      sure ? confirm(card.title || card.kind, <Question id={id} action={action} />, label, move, action.primary) : move(),
    text: () => {
      const ask = (text: string) => submit({ clientId: newId(), room, kind: "move", replyTo: id, move: moveWith({ text }) });
      const lines = action.do !== "ask";
      openSheet(
        <Prompt
          title={label}
          label={lines ? label : t("MeetQuestion")}
          about={sure}
          lines={lines}
          button={t("Send")}
          submit={ask}
        />,
      );
    },
    seconds: () =>
      openSheet(
        <Sheet title={label}>
          {speakingSeconds.map((seconds) => (
            <Choice key={seconds} icon="clock" label={duration(seconds)} run={() => move({ seconds })} />
          ))}
          <Choice icon="close" label={t("AnyTimes")} run={() => move({ seconds: 0 })} />
        </Sheet>,
      ),
    reading: () =>
      openSheet(<Reading room={room} card={card} submit={action.do && action.submit} sign={move} ownKey={<OwnKey />} />),
    names: () => {
      const from = state.sheet;
      openSheet(<Names room={room} id={id} title={label} back={from && (() => openSheet(from))} />);
    },
    dialog: () => openMenu({ menu: "card", room, key: id }, { path }),
    csv: () => save("csv", room, id),
    page: () => save("html", room, id),
  };
  needs[action.needs ?? "choices"]?.();
}

/** An action's confirmation text. That of a close updates live, because votes can arrive and phones leave while the dialog is open. */
function Question({ id, action }: { id: string; action: Action }) {
  useUpdates();
  // Other moves carry what their text named when the dialog opened, such as the totals that a teller signs.
  const live = action.do === "close" ? cardOf(id)?.actions?.find(({ label }) => label === action.label) : undefined;
  return <span class="wording">{(live ?? action).sure}</span>;
}

export function duration(seconds: number): string {
  const [unit, size] =
    seconds < 60 ? ["second", 1] : seconds < 3600 ? ["minute", 60] : seconds < 86400 ? ["hour", 3600] : ["day", 86400];
  return (seconds / size).toLocaleString(document.documentElement.lang, { style: "unit", unit, unitDisplay: "long" });
}

async function save(as: "csv" | "html", room: string, id: string) {
  const got = line ? await download({ as, room, id }, new AbortController().signal) : offline();
  if (got instanceof File) saveFile(got, got.name);
  else toast(reason(got));
}

/** Shows the first digits of the user's key. Someone who verifies minutes asks the signers for them. */
export function OwnKey() {
  const { digits } = state.head;
  return digits ? <p>{t("PageKey", { Digits: digits.replace(/ /g, "\u00a0") })}</p> : null;
}

function Names({ room, id, title, back }: { room: string; id: string; title: string; back?: () => void }) {
  const { card, error } = useAnswer({ call: "names", room, key: id }) ?? {};
  return (
    <Sheet title={title} back={back}>
      {error && <p role="alert">{reason(error)}</p>}
      {card && <CardView room={room} card={{ ...card, id: "" }} />}
    </Sheet>
  );
}

const openCards = (room: string, ids: string[]) => openSheet(<Cards room={room} ids={ids} />);

/**
 * Shows cards in a dialog. A card that closes while the dialog is open stays visible with its result. A vote that becomes
 * due moves to the top, and stays there after the user has voted.
 */
function Cards({ room, ids }: { room: string; ids: string[] }) {
  useUpdates();
  const due = openVotes().flatMap((card) => (card.due ? card.id : []));
  const last = useRef({ ids, due });
  const fresh = due.filter((id) => !last.current.due.includes(id));
  last.current = { ids: [...new Set([...fresh, ...last.current.ids])].filter(cardOf), due };
  const cards = last.current.ids.flatMap((id) => cardOf(id) ?? []);
  const kind = useRef(cards[0]?.kind ?? "");
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (fresh.length > 0) box.current?.scrollTo(0, 0);
  });
  useEffect(() => {
    if (cards.length === 0) closeSheet();
  }, [cards.length]);
  return (
    <Sheet title={cards.length > 1 || cards[0]?.id !== ids[0] ? t("Meeting") : kind.current}>
      <div class="scrolls" ref={box}>
        {cards.map((card) => (
          <CardView key={card.id} room={room} card={card} />
        ))}
      </div>
    </Sheet>
  );
}

/** Shows a banner for the latest vote that did not count, even if its card is off screen. */
export const Missed = ({ room }: { room: string }) => (
  <>
    {missedIn(room)
      .slice(-1)
      .map(({ card, text }) => (
        <div key={card} class="banner missed" role="alert">
          <p dir="auto">{text}</p>
          <IconButton icon="close" label={t("Close")} onClick={() => dismiss(card)} />
        </div>
      ))}
  </>
);

/** Reports whether an action is a move that needs neither selected options nor a confirmation, and is no proposal. */
const direct = (action: Action) => action.do && action.do !== "propose" && !action.sure && action.needs !== "choices";

const speakerOf = (card: Card) =>
  card.items?.find((item) => item.ends || (item.strong && !item.mark && !card.closed && !card.current));

/** Shows a call that must not be missed, and vibrates when it appears. */
function Alert({ text }: { text: string }) {
  useEffect(() => void navigator.vibrate?.(vibrationMs), []);
  return (
    <p class="turn" role="alert">
      {text}
    </p>
  );
}

/** Shows the list of speakers in one line, with the button that raises or lowers the user's hand. */
function Floor({ room }: { room: string }) {
  const isOwnHand = (action: Action) => action.do === "hand" || (action.do === "lower" && !action.item);
  const list = state.docked.find((card) => card.actions?.some(isOwnHand));
  const action = list?.actions?.find(isOwnHand);
  if (!list || !action) return null;
  return (
    <div class="listed floorline">
      <small class={list.alert ? "grows accent" : "grows"} role="status">
        {list.alert ?? list.status}
      </small>
      <button type="button" class="button" onClick={() => perform(room, list, action)}>
        {action.label}
      </button>
    </div>
  );
}

/** Shows the most urgent card that needs or allows an action by the user. A tap opens all docked cards. */
export function Dock({ room }: { room: string }) {
  useDueBallot({ card: (card) => <CardView room={room} card={card} />, meeting: () => <Floor room={room} /> });
  const { docked } = state;
  const card = docked.find((card) => card.due || card.actions?.some(direct)) ?? docked[0];
  if (!card) return null;
  const open = () =>
    openCards(
      room,
      [...new Set([card, ...docked])].map(({ id }) => id),
    );
  const primary = card.actions?.find((action) => action.primary && (card.due || direct(action)));
  const action = primary?.needs === "choices" ? undefined : primary;
  const label = action?.label ?? (card.due && t("BallotShow"));
  const ends = speakerOf(card)?.ends;
  const floor = docked.find((other) => other !== card && speakerOf(other));
  const floorEnds = floor && speakerOf(floor)?.ends;
  // Keep the dock's height the same for every card, so that voting does not shift the layout under the finger.
  const tall = docked.length > 1 && docked.some(speakerOf);
  const current = docked.find((other) => other !== card && other.current)?.current;
  const alert = docked.find((other) => other.alert)?.alert;
  return (
    <>
      {current && (
        <p class="current accent" dir="auto">
          {current}
        </p>
      )}
      <section class={tall ? "dock with-floor" : "dock"} aria-label={t("Meeting")}>
        <button type="button" class="entry" onClick={open}>
          <span class="lines marked">
            <b dir="auto">{card.title || card.kind}</b>
            <bdi>{card.status}</bdi>
            {floor && (
              <small class={floor.due ? "split floor accent" : "split floor"}>
                <bdi>{floor.status}</bdi> {floorEnds && <Countdown ends={floorEnds} />}
              </small>
            )}
          </span>
          {ends ? <Countdown ends={ends} /> : card.closes && <Closing at={card.closes} />}
          {docked.length > 1 && <span class="badge quiet">+{docked.length - 1}</span>}
        </button>
        {label && (
          <button type="button" class="button primary" onClick={action ? () => perform(room, card, action) : open}>
            <span>{label}</span>
          </button>
        )}
      </section>
      {alert && <Alert text={alert} />}
    </>
  );
}
