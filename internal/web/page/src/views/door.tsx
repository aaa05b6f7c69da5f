// The entry screen, which asks for a name or explains why the user cannot enter.
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { type Handover, handoverAddress } from "../model/hall";
import { claim, enterAs, forget } from "../model/link";
import { unsentTexts } from "../model/outbox";
import { common, saved } from "../model/saved";
import { state, update } from "../model/state";
import { onLocalNetwork, parseCode } from "../net/code";
import type { Door as DoorFrame } from "../protocol";
import { t } from "../words";
import { ClaimSteps } from "./claim";
import { Installers, useInstallers } from "./installers";
import { later } from "./lazy";

/** Says from where the code works. */
const reach = () => (onLocalNetwork && state.door?.page ? t("JoinLocal") : t("JoinPublic", { Address: location.hostname }));

/** Reports whether the page has an address of the command `open`, which nobody else can replace. */
const openedHere = () =>
  /^(localhost|127\.0\.0\.1|\[::1\])$/.test(location.hostname) && (state.door ? state.door.mine : parseCode(location.hash));

/** Reports whether the user has come with another code than at the last visit, as somebody who was invited back does. */
const hasNewCode = () => (common.get("code") ?? location.hash) !== location.hash;

export function Door() {
  const { stage, door } = state;
  const [returning, setReturning] = useState(false);
  const notice = stage === "ended" && !state.declined && openedHere() ? t("PageOpenAgain") : state.notice;
  const mailbox = stage === "name" && !saved.get("entered") ? door?.mailbox : undefined;
  const toggle = () => {
    update({ notice: undefined });
    setReturning(!returning);
  };
  const number = stage === "waiting" && !notice ? state.claimNumber : undefined;
  const installers = useInstallers(stage === "name" ? !door?.mine : stage === "ended" && !state.declined);
  return (
    <main class="door">
      <div>
        <img src="icon.svg" alt="" width={72} height={72} />
        <h1 dir="auto">{door?.room ?? (stage === "name" ? t("Welcome") : t("AppName"))}</h1>
        {door?.host && !door.mine && stage !== "ended" && <p class="muted">{t("PageHost", { Name: state.host || door.host })}</p>}
        {stage === "name" && door?.host && !door.mine && <p class="muted">{reach()}</p>}
        {stage === "name" && (returning ? later && <later.Returning /> : <NameForm />)}
        {mailbox && (
          <a class="button" href={handoverAddress(mailbox, door?.roomId ?? "")}>
            {t("HallKnown")}
          </a>
        )}
        {stage === "name" && door?.mine && (
          <button type="button" class="button" onClick={toggle}>
            {returning ? t("Back") : t("DeviceHave")}
          </button>
        )}
        {stage !== "name" && (number ? <ClaimSteps number={number} /> : <p role="status">{notice || t("NodeSeeking")}</p>)}
        {stage === "waiting" && !number && !state.awaitsKey && state.name && (
          <p class="muted">{t("PageYouAre", { Name: state.name })}</p>
        )}
        {((stage === "opening" && !notice) || (stage === "waiting" && !state.declined && !number)) && <span class="spinner" />}
        {((stage === "ended" && !location.hash) || (stage === "opening" && notice)) && <Return />}
        {stage === "waiting" && state.awaitsKey && (
          <button type="button" class="button" onClick={forget}>
            {t("ClaimStartOver")}
          </button>
        )}
        {stage === "ended" && state.discardedUnsent && <p class="muted">{t("SignedOutUnsent")}</p>}
        {stage === "ended" && state.declined && <Unsent />}
        {stage === "ended" && (state.signedOut || (state.declined && hasNewCode())) && (
          <button type="button" class="button" onClick={forget}>
            {t("SignInAgain")}
          </button>
        )}
        {installers.length > 0 && (
          <section>
            <h2>{t("PageInstall")}</h2>
            <Installers list={installers} />
          </section>
        )}
      </div>
    </main>
  );
}

/** Shows a removed person the messages that they wrote without a connection, so that they can send them another way. */
function Unsent() {
  const texts = unsentTexts();
  if (texts.length === 0) return null;
  return (
    <section>
      <h2>{t("RemovedUnsent")}</h2>
      {texts.map((text) => (
        <p key={text} dir="auto">
          {text}
        </p>
      ))}
    </section>
  );
}

/** Asks before the person of this origin continues at a member's computer. */
export function HandoverQuestion({ name, address, hasUnsent, accept }: Handover) {
  return (
    <main class="door">
      <div>
        <img src="icon.svg" alt="" width={72} height={72} />
        <h1>{t("AppName")}</h1>
        <p>{name ? t("HallAbout", { Address: address }) : t("HallNobody")}</p>
        {name && hasUnsent && <p class="muted">{t("HallUnsent", { Address: location.host })}</p>}
        {name && (
          <button type="button" class="button primary" onClick={accept}>
            {t("HallContinue", { Name: name })}
          </button>
        )}
        <button type="button" class="button" onClick={() => history.back()}>
          {t("Back")}
        </button>
      </div>
    </main>
  );
}

/** Leads from the bare address, or from a code that nobody answers, to the conversation that this browser has used last, if it still has a person there. */
function Return() {
  const code = common.get<string>("code") ?? "";
  const door = common.get<DoorFrame>(`door/${parseCode(code)?.secret}`);
  if (code === location.hash || !door?.room || !common.get(`${door.roomId}/entered`)) return null;
  return (
    <a class="button primary" href={code}>
      {t("PageReturn", { Room: door.room })}
    </a>
  );
}

function NameForm() {
  const field = useRef<HTMLInputElement>(null);
  const [name, setName] = useState((!state.door?.mine && saved.get<string>("name")) || "");
  const [tried, setTried] = useState(false);
  const { holder } = state;
  useLayoutEffect(() => field.current?.focus(), []);
  const edit = (text: string) => {
    setName(text);
    if (holder) update({ holder: undefined, notice: undefined });
  };
  const submit = (event: Event) => {
    event.preventDefault();
    setTried(true);
    if (name.trim()) void enterAs(name.trim());
  };
  return (
    <form onSubmit={submit}>
      <label>
        {t("YourName")}
        <input
          ref={field}
          dir="auto"
          autocomplete="given-name"
          autocapitalize="words"
          enterkeyhint="go"
          placeholder={t("NameHint")}
          value={name}
          onInput={(event) => edit(event.currentTarget.value)}
        />
      </label>
      <p class="error" role="alert">
        {tried && !name.trim() ? t("NameNeeded") : state.notice}
      </p>
      {holder && <p class="muted">{state.isSimilar ? t("ClaimOfferSimilar") : t("ClaimOffer")}</p>}
      {holder && (
        <button type="button" class="button primary" onClick={() => claim(holder)}>
          {t("ClaimThatIsMe")}
        </button>
      )}
      <button type="submit" class={holder ? "button" : "button primary"}>
        {state.door?.mine ? t("Continue") : t("Join")}
      </button>
    </form>
  );
}
