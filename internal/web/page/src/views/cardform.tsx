// The forms for creating a card.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { submit } from "../model/cards";
import { newId } from "../model/outbox";
import { reason, state } from "../model/state";
import type { CardSpec } from "../protocol";
import { lang, t } from "../words";
import { duration } from "./cardacts";
import { toEnd } from "./list";
import { openPanel } from "./panel";
import { useAnswer } from "./search";
import { Choice, closeSheet, openSheet, type Point, Sheet } from "./sheet";

/** A type of card that needs only a title, as `list` in ../../words.go. */
interface List {
  type: string;
  name: string;
  icon: `M${string}`;
  /** The warning shown when names are hidden. If absent, the form has no option to hide names. */
  unnamed?: string;
}

const maxOptions = 20;
/** The choices of `cardview.ClosingTimes`, without the first. */
const closingSeconds = [30, 60, 120, 300, 900, 1800, 3600, 86400, 259200, 604800, 1209600, 2592000];
const lists: List[] = JSON.parse(document.getElementById("lists")?.textContent ?? "{}")[lang] ?? [];

/** The menu that leads to the forms, and to the chair's panel. */
export const MeetingMenu = ({ room, at }: { room: string; at: Point }) => (
  <Sheet title={t("MeetMenu")} at={at}>
    <Choice icon="poll" label={t("CardPoll")} run={() => openSheet(<Poll />)} />
    <Choice icon="tick" label={t("CardDecision")} run={() => openSheet(<Decision />)} />
    {lists.map((list) => (
      <Choice key={list.type} icon={list.icon} label={list.name} run={() => openSheet(<Titled {...list} />)} />
    ))}
    <Choice icon="edit" label={t("CardMinutes")} run={() => openSheet(<Minutes />)} />
    {state.head.chair && <Choice icon="people" label={t("ChairPanel")} run={() => openPanel(room)} />}
  </Sheet>
);

interface Props {
  name: string;
  spec: CardSpec;
  /** Required input is missing, so the form cannot be submitted. */
  lacking?: boolean;
  children?: ComponentChildren;
}

/** The form shared by all cards. A poll needs a question and may have a closing time. Other titles default to `name`. */
function Form({ name, spec, lacking, children }: Props) {
  const poll = spec.type === "poll";
  const [title, setTitle] = useState(poll ? "" : name);
  const [seconds, setSeconds] = useState(0);
  const [error, setError] = useState("");
  const [busy, setBusy] = useState(false);
  const send = async (event: Event) => {
    event.preventDefault();
    const { sheet, head, skew } = state;
    const until = seconds ? new Date(Date.now() + skew + seconds * 1000).toISOString() : undefined;
    setBusy(true);
    const refusal = await submit({ clientId: newId(), room: head.room ?? "", kind: "text", card: { ...spec, title, until } });
    setBusy(false);
    if (refusal) return setError(reason(refusal));
    if (state.sheet === sheet) closeSheet();
    toEnd();
  };
  return (
    <Sheet title={name}>
      <form class="fields" onSubmit={send}>
        <label>
          {spec.majority ? t("MeetProposal") : poll ? t("MeetQuestion") : t("MeetTitle")}
          <input
            dir="auto"
            data-focus
            autocomplete="off"
            value={title}
            onInput={(event) => setTitle(event.currentTarget.value)}
          />
        </label>
        {children}
        {poll && (
          <label>
            {t("MeetCloses")}
            <select onChange={(event) => setSeconds(Number(event.currentTarget.value))}>
              <option value={0}>{t("AnyTimes")}</option>
              {closingSeconds.map((seconds) => (
                <option key={seconds} value={seconds}>
                  {duration(seconds)}
                </option>
              ))}
            </select>
          </label>
        )}
        <p class="error" role="alert">
          {error}
        </p>
        <button type="submit" class="button primary" disabled={busy || lacking || !title.trim()}>
          {t("Start")}
        </button>
      </form>
    </Sheet>
  );
}

const Tick = ({ label, on, set }: { label: string; on?: boolean; set: (on: boolean) => void }) => (
  <label class="tick">
    <input type="checkbox" checked={!!on} onChange={(event) => set(event.currentTarget.checked)} />
    <bdi>{label}</bdi>
  </label>
);

function useSpec(first: CardSpec) {
  const [spec, setSpec] = useState(first);
  return [spec, (change: Partial<CardSpec>) => setSpec((spec) => ({ ...spec, ...change }))] as const;
}

const Hiding = ({ spec, change }: { spec: CardSpec; change: (change: Partial<CardSpec>) => void }) => (
  <>
    <Tick label={t("MeetHideCounts")} on={spec.hideCounts} set={(hideCounts) => change({ hideCounts })} />
    <Tick label={t("MeetHideNames")} on={spec.hideNames} set={(hideNames) => change({ hideNames })} />
    {spec.hideNames && <small>{t("PollNotSecret")}</small>}
  </>
);

const toggled = <T,>(list: T[], one: T, on: boolean) => (on ? [...list, one] : list.filter((other) => other !== one));

function Poll() {
  const [spec, change] = useSpec({ type: "poll" });
  const [texts, setTexts] = useState(["", ""]);
  const [quiz, setQuiz] = useState(false);
  const [right, setRight] = useState<number[]>([]);
  const write = (at: number, text: string) => {
    const next = texts.map((old, i) => (i === at ? text : old));
    setTexts(next[next.length - 1] && next.length < maxOptions ? [...next, ""] : next);
  };
  // Hide the counts in a quiz, because they would give the answer away.
  const tickQuiz = (on: boolean) => {
    setQuiz(on);
    if (on) change({ hideCounts: true });
  };
  const filled = texts.flatMap((text, i) => (text.trim() ? { text, i } : []));
  const answer = quiz ? filled.flatMap(({ i }, at) => (right.includes(i) ? at + 1 : [])) : undefined;
  return (
    <Form
      name={t("CardPoll")}
      spec={{ ...spec, options: filled.map(({ text }) => text), answer }}
      lacking={filled.length < 2 || answer?.length === 0}
    >
      {texts.map((text, i) => {
        const label = t("PageOption", { Count: i + 1 });
        return (
          <div key={label} class="tick">
            <input
              dir="auto"
              aria-label={label}
              placeholder={label}
              value={text}
              onInput={(event) => write(i, event.currentTarget.value)}
            />
            {quiz && (
              <input
                type="checkbox"
                aria-label={`${t("PollRight")}: ${label}`}
                checked={right.includes(i)}
                onChange={(event) => setRight(toggled(spec.several ? right : [], i, event.currentTarget.checked))}
              />
            )}
          </div>
        );
      })}
      <Tick label={t("MeetSeveral")} on={spec.several} set={(several) => change({ several })} />
      <Tick label={t("CardQuiz")} on={quiz} set={tickQuiz} />
      {quiz && <small>{t("MeetQuizAbout")}</small>}
      <Hiding spec={spec} change={change} />
    </Form>
  );
}

function Decision() {
  const [spec, change] = useSpec({ type: "poll", majority: "simple" });
  const { voters } = spec;
  const people = useAnswer({ call: "voters", room: state.head.room ?? "" });
  return (
    <Form
      name={t("CardDecision")}
      spec={people?.text ? { ...spec, voters: undefined, quorum: 0 } : spec}
      lacking={!people?.text && voters?.length === 0}
    >
      <label>
        {t("MeetMajority")}
        <select onChange={(event) => change({ majority: event.currentTarget.value })}>
          <option value="simple">{t("MajoritySimple")}</option>
          <option value="two-thirds">{t("MajorityTwoThirds")}</option>
          <option value="absolute">{people?.text ? t("MajorityPresent") : t("MajorityAbsolute")}</option>
          <option value="unanimous">{t("MajorityUnanimous")}</option>
        </select>
      </label>
      {people?.text ? (
        <small>{people.text}</small>
      ) : (
        <>
          <label>
            {t("MeetQuorum")}
            <input
              type="number"
              placeholder={t("MeetQuorumHint")}
              min={0}
              max={9999}
              onInput={(event) => change({ quorum: Number(event.currentTarget.value) })}
            />
          </label>
          <Tick
            label={`${t("MeetVoters")}: ${t("MeetEverybody")}`}
            on={!voters}
            set={(all) => change({ voters: all ? undefined : [] })}
          />
          <small>{people?.error ? reason(people.error) : t("MeetVotersWhy")}</small>
          {voters &&
            people?.voters?.map(({ key, text }) => (
              <Tick key={key} label={text} on={voters.includes(key)} set={(on) => change({ voters: toggled(voters, key, on) })} />
            ))}
        </>
      )}
      <Hiding spec={spec} change={change} />
    </Form>
  );
}

function Titled({ type, name, unnamed }: List) {
  const [spec, change] = useSpec({ type });
  return (
    <Form name={name} spec={spec}>
      {unnamed && <Tick label={t("MeetHideNames")} on={spec.hideNames} set={(hideNames) => change({ hideNames })} />}
      {spec.hideNames && <small>{unnamed}</small>}
    </Form>
  );
}

function Minutes() {
  const [spec, change] = useSpec({ type: "minutes" });
  const field = (label: string, name: keyof CardSpec) => (
    <label>
      {label}
      <input dir="auto" onInput={(event) => change({ [name]: event.currentTarget.value })} />
    </label>
  );
  return (
    <Form name={t("CardMinutes")} spec={spec}>
      {field(t("MeetPlace"), "place")}
      {field(t("MeetChair"), "chairName")}
      {field(t("MeetSecretary"), "secretary")}
      <Tick label={t("MeetConversation")} on={spec.conversation} set={(conversation) => change({ conversation })} />
      <small>{t("MeetToday")}</small>
      <small>{t("MeetEvidence")}</small>
    </Form>
  );
}
