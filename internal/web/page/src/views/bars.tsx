// The bars between the header and the messages: questions, open cards, notices and pins.
import { useEffect, useRef, useState } from "preact/hooks";
import { formerServers } from "../model/carry";
import { anywhere } from "../model/link";
import { missedIn } from "../model/missed";
import { unsentTexts } from "../model/outbox";
import { saved } from "../model/saved";
import { chatShown, openVotes, state, toastIsInChat, update } from "../model/state";
import { act, go } from "../model/view";
import type { Head } from "../protocol";
import { t } from "../words";
import { Dock, Missed } from "./cardacts";
import { ClaimBar } from "./claim";
import { Icon, IconButton } from "./icons";
import { InternetQuestion } from "./internet";
import { offerMailbox } from "./notify";

/** Says what the serving computer lacks, compared with the one that served the page before. */
function behindNotice(): string | undefined {
  const host = { Name: state.head.host || state.host || "" };
  if (state.lacksRemoval) return t("PageUnaware", host);
  return state.lacked.length > 0 ? t("PageBehind", host) : undefined;
}

/** Says why there is no connection. A user who also knows other addresses learns that unsent messages are not sent from those. */
function offlineNotice(): string | undefined {
  if (state.expired) return "";
  const mayOpenAnother = formerServers().length > 0 && unsentTexts().length > 0;
  return state.notice && mayOpenAnother ? `${state.notice} ${t("PageOnlyHere")}` : state.notice;
}

/**
 * On a small screen, shows only the most urgent bar, with a button that steps to the next. The most urgent bar returns when
 * a bar appears or goes, or a vote opens. While the user has stepped away from an open vote, the button shows the vote's icon.
 */
export function Bars({ room }: { room: string }) {
  const { head, docked } = state;
  const { claim, pins = [] } = head;
  const newcomer = head.newcomers?.[0];
  const behind = behindNotice();
  const banner = behind ?? head.banner;
  const notice = state.online ? banner : offlineNotice();
  const votes = openVotes().map(({ id }) => id);
  const canMove = state.online && !state.mailboxAway && !!anywhere();
  const offersMailbox = canMove && !state.door?.mine && !saved.get("answeredAnywhere");
  // The explanation of the tentative mark stays until it is closed or the room is left. It never comes again once it was in sight.
  const [explains, setExplains] = useState(false);
  const mustExplain = !!head.lastingMark && !saved.get("markExplained");
  useEffect(() => {
    if (mustExplain) setExplains(true);
  }, [mustExplain]);
  const urgentFirst = [
    (!state.online || behind) && notice && "notice", // it explains why the other bars do not respond, or are outdated
    missedIn(room).length > 0 && "missed",
    docked.some((card) => card.alert) && "dock",
    claim && "claim",
    newcomer && "newcomer",
    head.request && "request",
    votes.length > 0 && "dock",
    head.askInternet && "internet",
    notice && "notice",
    docked.length > 0 && "dock",
    offersMailbox && "anywhere",
    explains && "mark",
    pins.length > 0 && "pins",
  ];
  const open = [...new Set(urgentFirst.filter(Boolean))];
  const situation = [open, votes].join();
  const [chosen, choose] = useState({ situation, index: 0 });
  if (chosen.situation !== situation) choose({ situation, index: 0 });
  const index = chosen.situation === situation ? chosen.index : 0;
  // Covered bars stay mounted: the dock opens ballots, and screen readers announce a notice.
  const slot = (name: string) => (name === open[index] ? undefined : "covered");
  return (
    <>
      <div class="bars">
        <div class="grows">
          <div class={slot("pins")}>
            <Pins room={room} pins={pins} />
          </div>
          <div class={slot("dock")}>
            <Dock room={room} />
          </div>
          <div class={slot("missed")}>
            <Missed room={room} />
          </div>
          <div class={slot("notice")} role="status">
            <Banner text={notice} />
          </div>
          <div class={slot("mark")}>{explains && <MarkExplanation close={() => setExplains(false)} />}</div>
          <div class={slot("anywhere")}>{offersMailbox && <MailboxOffer />}</div>
          <div class={slot("internet")}>{head.askInternet && <InternetQuestion />}</div>
          <div class={slot("request")}>{head.request && <Question room={room} yes={t("Accept")} />}</div>
          <div class={slot("newcomer")}>
            {newcomer && <Question key={newcomer.key} room={room} who={newcomer.key} text={newcomer.text} yes={t("LetIn")} />}
          </div>
          <div class={slot("claim")}>{claim && <ClaimBar room={room} person={claim.key} text={claim.text} />}</div>
        </div>
        {open.length > 1 && (
          <button
            type="button"
            class="step accent"
            title={t("NextBar")}
            onClick={() => choose({ situation, index: (index + 1) % open.length })}
          >
            {votes.length > 0 && slot("dock") && <Icon name="poll" />}
            <span class="unseen">{t("NextBar")} </span>
            {index + 1}/{open.length}
            <Icon name="M9 6l6 6-6 6" />
          </button>
        )}
      </div>
      <div class="toast placed" role="status">
        {state.toast && toastIsInChat() && <p dir="auto">{state.toast}</p>}
      </div>
    </>
  );
}

export const Banner = ({ text }: { text?: string }) => (text ? <p class="banner">{text}</p> : null);

function MarkExplanation({ close }: { close: () => void }) {
  const box = useRef<HTMLDivElement>(null);
  const remember = () => saved.set("markExplained", true);
  useEffect(() => {
    if (box.current?.offsetHeight && chatShown() && !document.hidden) remember();
  });
  const dismiss = () => {
    remember();
    close();
  };
  return (
    <div ref={box} class="explanation">
      <small>{t("TentativeAbout")}</small>
      <IconButton icon="close" label={t("Close")} onClick={dismiss} />
    </div>
  );
}

/** Offers once to continue at the room's mailbox. The menu keeps the offer. */
function MailboxOffer() {
  const answer = (yes: boolean) => () => {
    saved.set("answeredAnywhere", true);
    if (yes) offerMailbox();
    update();
  };
  return (
    <div class="banner buttons">
      <span class="grows">{t("AnywhereOffer")}</span>
      <button type="button" class="button primary" onClick={answer(true)}>
        {t("AnywhereMove")}
      </button>
      <button type="button" class="button" onClick={answer(false)}>
        {t("AnywhereNotNow")}
      </button>
    </div>
  );
}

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
