// Renders a card of any type from the description that the node sends.
import { useEffect, useRef, useState } from "preact/hooks";
import { chosenIn, isFormal, setTicksOn, ticksOn } from "../model/cards";
import { waitsOn } from "../model/outbox";
import { onEachUpdate, state } from "../model/state";
import type { Action, Card, CardItem } from "../protocol";
import { t } from "../words";
import { Icon, IconButton } from "./icons";
import { stepFocus } from "./sheet";

/** How many items of a growing list, such as speakers or questions, a card shows inside a message row. */
const rowItems = 5;
/** The fewest items that are worth hiding behind a button. */
const minFolded = 3;
/** How long before a card closes its countdown appears. Matches `Countdown` in internal/view/cardview. */
const countdownMs = 600_000;
/** Re-renders the component on every state update, even if its row or dialog has not changed. */
export function useUpdates(): void {
  const [, setCount] = useState(0);
  useEffect(() => {
    setCount(1);
    return onEachUpdate(() => setCount((count) => count + 1));
  }, []);
}

/** Returns the items that a message row shows. They include the current item and those that follow it. */
function folded(items: CardItem[]): CardItem[] {
  if (items.length < rowItems + minFolded) return items;
  const current = items.findIndex((item) => item.strong);
  const first = Math.min(Math.max(current, 0), items.length - rowItems);
  return items.slice(first, first + rowItems);
}

/** Returns the ballot to show first: one that is being filled in, or else the next one to cast. */
function firstBallot(card: Card): number {
  const { ballots = [] } = card;
  const begun = ballots.findIndex((_, i) => ticksOn(card, i)?.length);
  return Math.max(begun < 0 ? ballots.findIndex((ballot) => !ballot.chosen) : begun, 0);
}

/** Shows the top of a new card that is taller than the message list. When the card is no longer `due`, the list returns to its end. */
function useTopInSight(due?: boolean) {
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const card = box.current;
    const list = card?.closest(".scrolls");
    if (!due || !card || !list) return;
    const cut = () => list.getBoundingClientRect().top - card.getBoundingClientRect().top;
    if (cut() <= 0 || cut() > card.offsetHeight / 2) return;
    list.scrollTop -= cut();
    return () => void (card.isConnected && Math.abs(cut()) < card.offsetHeight && list.scrollTo(0, list.scrollHeight));
  }, [due]);
  return box;
}

export interface CardProps {
  card: Card;
  /** The card is inside the message list, which is a single tab stop. */
  inRow?: boolean;
}

interface Handlers {
  /** `giver` names the person whose proxy the ballot on screen is. */
  onAction: (action: Action, giver?: string) => void;
  onShowAll: () => void;
}

export function CardBody({ card, inRow, onAction, onShowAll }: CardProps & Handlers) {
  useUpdates();
  const [menu, setMenu] = useState<string>();
  const { items = [], more = [], ballots, seats } = card;
  const [at, setAt] = useState(() => firstBallot(card));
  const box = useTopInSight(inRow && !!seats && card.due);
  const ticks = ticksOn(card, at);
  const setTicks = (next?: string[]) => setTicksOn(card, at, next);
  const tabIndex = inRow ? -1 : undefined;
  // In a poll, toggling a checkbox votes immediately, so the action that submits the choices needs no button.
  const vote = card.actions?.find((action) => action.needs === "choices");
  const actions = card.actions?.filter((action) => action !== vote) ?? [];
  const sent = chosenIn(card, at);
  const chosen = (vote && ticks) || sent;
  const ticked = items.filter((item) => item.mark === "check" && chosen.includes(item.id)).map((item) => item.id);
  const options = items.some(({ mark, bar }) => bar || mark === "radio" || mark === "check");
  const waits = waitsOn(card.id);
  const voted = sent.length > 0 && !card.warning && !state.refused[card.id];
  // A formal vote counts only once the node has stopped asking for it.
  const receipt = isFormal(card) ? !card.due && !ticks && t("VotingSent") : t("PollYouVoted");
  // Only a tap leads to the next ballot. If it appeared by itself, a tap could land on another ballot than was meant.
  const uncast = ballots?.findIndex((_, i) => i !== at && !chosenIn(card, i).length) ?? -1;
  const nextBallot = sent.length > 0 && !card.closed ? ballots?.[uncast] : undefined;
  const shown = inRow && !options ? folded(items) : items;
  // With the tabs of proxies, the question fits on a small screen only without the counts' small print. The dialog has it all.
  const brief = inRow && ballots && !card.closed;
  const run = (action: Action) => {
    onAction(action, action.do === "vote" ? ballots?.[at]?.for : undefined);
    if (action.do === "vote") setTicks(undefined);
    setMenu(undefined);
  };
  // Read the current choices again, because a second tap may arrive before the first is rendered.
  const toggled = (id: string) => {
    const now = chosenIn(card, at);
    return items.flatMap((item, i) => (now.includes(item.id) !== (item.id === id) ? i + 1 : []));
  };
  const tapOf = ({ id, mark, tap }: CardItem) => {
    if (mark === "check" && vote && seats) {
      if (ticked.includes(id)) return () => setTicks(ticked.filter((other) => other !== id));
      return ticked.length < seats ? () => setTicks([...ticked, id]) : undefined;
    }
    if (mark === "check" && vote) return () => run({ ...vote, choices: toggled(id) });
    return tap && (() => run(mark === "upvote" ? { ...tap, do: chosen.includes(id) ? "unvote" : "upvote" } : tap));
  };
  const buttons = (list: Action[]) =>
    list.map((action) => (
      <button
        key={action.label}
        type="button"
        class={action.primary ? "button primary" : "button"}
        tabIndex={tabIndex}
        onClick={() => run(action)}
      >
        {action.label}
      </button>
    ));
  const opener = (id: string, of: string) => (
    <IconButton
      icon="more"
      label={`${t("More")}: ${of}`}
      tabIndex={tabIndex}
      aria-expanded={menu === id}
      onClick={() => setMenu(menu === id ? undefined : id)}
    />
  );
  return (
    <div class={`card ${vote ? "ticking" : ""} ${waits && !card.closed ? "unsent" : ""}`} ref={box}>
      <div class="listed" hidden={!card.title && !card.kind}>
        <Heading card={card} />
        {more.length > 0 && opener("", card.title || card.kind)}
      </div>
      {menu === "" && <div class="buttons">{buttons(more)}</div>}
      <Wording card={card} />
      {card.read && buttons([card.read])}
      {ballots && (
        <div class="buttons ballots">
          {ballots.map(({ label }, i) => (
            <button
              key={label}
              type="button"
              class={i === at ? "button primary" : "button"}
              aria-pressed={i === at}
              tabIndex={tabIndex}
              onClick={() => setAt(i)}
            >
              {chosenIn(card, i).length > 0 && "✓ "}
              {label}
            </button>
          ))}
        </div>
      )}
      {/* biome-ignore lint/a11y: both roles take a label, and the keys come from the options inside */}
      <div
        role={items[0]?.mark === "radio" ? "radiogroup" : "group"}
        aria-label={card.title || card.kind}
        hidden={!items.length}
        onKeyDown={stepOptions}
      >
        {shown.map((item) => (
          <div key={item.id}>
            {item.heading && <small class="heading">{item.heading}</small>}
            <div class="listed">
              <Item
                item={brief ? { ...item, detail: undefined } : item}
                stable={!seats && !brief}
                chosen={chosen.includes(item.id)}
                tap={tapOf(item)}
                tabIndex={tabIndex}
              />
              {item.more && opener(item.id, item.text)}
            </div>
            {menu === item.id && item.more && <div class="buttons">{buttons(item.more)}</div>}
          </div>
        ))}
      </div>
      {shown.length < items.length && (
        <button type="button" class="button" tabIndex={tabIndex} onClick={onShowAll}>
          {t("MeetShowAll", { Count: items.length })}
        </button>
      )}
      {vote && seats && (
        <div class="listed casting">
          <p class="grows" aria-live="polite">
            <b>{ballots?.[at]?.label}</b> {t("ElectionChosen", { Some: ticked.length, All: seats })}
          </p>
          <button
            type="button"
            class="button primary"
            tabIndex={tabIndex}
            disabled={!ticks?.length}
            onClick={() => run({ ...vote, choices: ticked.map(Number) })}
          >
            {!ticks && sent.length > 0 && !waits ? t("PollYouVoted") : vote.label}
          </button>
        </div>
      )}
      {nextBallot && (
        <button type="button" class="button primary" tabIndex={tabIndex} onClick={() => setAt(uncast)}>
          {t("BallotNext", { Name: nextBallot.label })}
        </button>
      )}
      {options && !card.closed && (
        <p class="own" aria-live="polite">
          {waits ? t("VotingUnsent") : voted && receipt}
        </p>
      )}
      {brief ? (
        card.notes?.includes(t("PollNotSecret")) && <small>{t("PollNotSecret")}</small>
      ) : (
        <Outcome card={card} tabIndex={tabIndex} />
      )}
      <p class="warning" role="status">
        {state.refused[card.id] ?? card.warning ?? (!options && !state.online && waits && t("PageWaits"))}
      </p>
      {actions.length > 0 && <div class="buttons">{buttons(actions)}</div>}
    </div>
  );
}

export const Heading = ({ card }: { card: Card }) => (
  <div class="grows">
    {card.topic && <small class="heading">{card.topic}</small>}
    <small>{card.kind}</small>
    <p class="title" dir="auto">
      {card.title}
    </p>
  </div>
);

export const Wording = ({ card }: { card: Card }) =>
  card.text ? (
    <p class="wording" dir="auto">
      {card.text}
    </p>
  ) : null;

export const Outcome = ({ card, tabIndex }: { card: Card; tabIndex?: number }) => (
  <div class="outcome">
    {card.verdict && <p class={card.carried ? "verdict accent" : "verdict error"}>{card.verdict}</p>}
    <p class="status">
      {card.status} {card.closes && <Closing at={card.closes} />}
    </p>
    {lines(card.notes?.slice(0, card.mainNotes))}
    {card.mainNotes && (card.notes?.length ?? 0) > card.mainNotes && (
      <details>
        <summary tabIndex={tabIndex}>{t("BallotDetails")}</summary>
        {lines(card.notes?.slice(card.mainNotes))}
      </details>
    )}
  </div>
);

const lines = (notes?: string[]) => notes?.map((note) => <small key={note}>{note}</small>);

interface ItemProps {
  item: CardItem;
  chosen: boolean;
  /** Reserve a line for voters' names, so that checking an option does not shift the next one. */
  stable: boolean;
  tap?: () => void;
  tabIndex?: number;
}

function Item({ item, chosen, stable, tap, tabIndex }: ItemProps) {
  const control = { tabIndex, onClick: tap, "aria-disabled": !tap };
  if (!item.mark) return <ItemLines item={item} />;
  if (item.mark === "upvote") {
    return (
      <>
        <button
          type="button"
          class="upvote"
          aria-pressed={chosen}
          aria-label={`${t("AskUpvote")}: ${item.text}, ${item.count}`}
          {...control}
        >
          <Icon name="up" />
          {item.count}
        </button>
        <ItemLines item={{ ...item, count: undefined }} />
      </>
    );
  }
  const keepsRoom = stable && item.mark === "check" && item.bar && tap;
  // Use buttons, because with native radio inputs the arrow keys would cast a vote for each option they pass.
  const marked = { role: item.mark === "radio" ? "radio" : "checkbox", "aria-checked": chosen } as const;
  return (
    <button type="button" class="option" {...marked} {...control}>
      <Mark item={item} chosen={chosen} />
      <ItemLines item={keepsRoom ? { ...item, detail: item.detail ?? "\u00a0" } : item} />
    </button>
  );
}

/** An option's check mark. In a closed quiz, correct options get a tick and wrong choices a cross. */
export function Mark({ item: { grade }, chosen }: { item: CardItem; chosen?: boolean }) {
  const shown = chosen || grade === "right";
  return <span class={`mark ${(shown && grade) || ""}`}>{shown && <Icon name={grade === "wrong" ? "close" : "tick"} />}</span>;
}

export const ItemLines = ({ item }: { item: CardItem }) => (
  <span
    class={`says ${item.strong ? "strong" : ""} ${item.faint ? "muted" : ""} ${item.grade ?? ""}`}
    style={{ marginInlineStart: `${item.indent ?? 0}em` }}
  >
    <span class="top">
      <bdi class="grows">{item.text}</bdi> {item.count && <b>{item.count}</b>} {item.share && <small>{item.share}</small>}
      {item.ends && <Countdown ends={item.ends} />}
    </span>
    {item.bar && (
      <span class="share">
        <span style={{ width: `${item.percent ?? 0}%` }} />
      </span>
    )}
    {item.detail && <small dir="auto">{item.detail}</small>}
  </span>
);

/** Shows a countdown during the last minutes before a card closes, and nothing before that. */
export function Closing({ at }: { at: number }) {
  const [wakes, setWakes] = useState(0);
  const earlyMs = at - countdownMs - Date.now() - state.skew;
  useEffect(() => {
    if (earlyMs <= 0) return;
    // A long delay would overflow after 25 days, and would not count the time in which the phone sleeps.
    const timer = setTimeout(() => setWakes(wakes + 1), Math.min(earlyMs, countdownMs));
    return () => clearTimeout(timer);
  });
  return earlyMs > 0 ? null : <Countdown ends={at} stops />;
}

/** Counts down to `ends` by the node's clock. It then counts the overtime, unless `stops` is set. */
export function Countdown({ ends, stops }: { ends: number; stops?: boolean }) {
  const [ticks, setTicks] = useState(0);
  const leftMs = ends - Date.now() - state.skew;
  useEffect(() => {
    if (stops && leftMs <= 0) return;
    const timer = setTimeout(() => setTicks(ticks + 1), (((leftMs % 1000) + 1000) % 1000) + 10);
    return () => clearTimeout(timer);
  }, [ticks, ends]);
  const left = Math.max(Math.ceil(leftMs / 1000), stops ? 0 : -Infinity);
  const seconds = Math.abs(left);
  return (
    <b role="timer" class={left < 0 ? "error" : ""}>
      {`${left < 0 ? "+" : ""}${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`}
    </b>
  );
}

/** Up and down move the focus among the options of a vote, without choosing one. */
function stepOptions(event: KeyboardEvent) {
  const step = { ArrowUp: -1, ArrowDown: 1 }[event.key];
  if (!step || !(event.target as Element).matches("[aria-checked]")) return;
  event.preventDefault();
  event.stopPropagation();
  stepFocus((event.currentTarget as Element).querySelectorAll("[aria-checked]"), step);
}
