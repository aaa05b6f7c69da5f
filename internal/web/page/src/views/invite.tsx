// Ways into a conversation: creating, joining and inviting.
import { useEffect, useState } from "preact/hooks";
import { reason, state, toast } from "../model/state";
import { act, reveal } from "../model/view";
import { ask, offline, temporary } from "../net/calls";
import type { Answer } from "../protocol";
import { t } from "../words";
import { copy } from "./copy";
import { openMenu } from "./dialog";
import { InternetQuestion } from "./internet";
import { QR } from "./qr";
import { confirm, openSheet, Prompt, Sheet } from "./sheet";

/** How often a displayed invite code is revalidated, and how long it stays visible if the node does not respond. */
const checkMs = 2000;
const unansweredMs = 5000;

const opening = (call: "create" | "join") => async (text: string) => {
  const { room, error } = await ask({ call, text });
  if (room) reveal(room);
  return error;
};

export const askToCreate = () =>
  openSheet(<Prompt title={t("NewRoom")} label={t("RoomName")} button={t("Start")} submit={opening("create")} />);

export const askToJoin = (invite?: string) =>
  openSheet(<Prompt title={t("JoinRoom")} label={t("InviteLink")} button={t("Join")} value={invite} submit={opening("join")} />);

export const invite = (call: "invite" | "phones", room: string) => openSheet(<Invite key={call} call={call} room={room} />);

/** Fetches an invite or phone address and polls for changes. An expired one is replaced only when `round` changes. */
function useCode(call: "invite" | "phones", room: string, round: number): Partial<Answer> {
  const [answer, setAnswer] = useState<Partial<Answer>>({});
  useEffect(() => {
    let current = true;
    let timer = 0;
    const check = async (key?: string) => {
      timer = setTimeout(() => setAnswer({ error: offline() }), unansweredMs);
      const got = await ask({ call, room, key });
      clearTimeout(timer);
      if (!current) return;
      setAnswer(got);
      if (!got.error || temporary(got.error)) timer = setTimeout(() => check(got.key ?? key), checkMs);
    };
    void check();
    return () => {
      current = false;
      clearTimeout(timer);
    };
  }, [call, room, round]);
  return answer;
}

function Invite({ call, room }: { call: "invite" | "phones"; room: string }) {
  const [round, setRound] = useState(0);
  const { text, qr, about, error, expires, words, reach, askInternet, sharing } = useCode(call, room, round);
  const phones = call === "phones";
  const stop = async () => (await act({ call: "stop", room })) && toast(t("PhonesEnded"));
  return (
    <Sheet title={t("InviteTo", { Room: state.head.title })}>
      {qr && <QR lines={qr} />}
      <p role="status">{error ? reason(error) : about}</p>
      {reach && <p aria-live="polite">{reach}</p>}
      {askInternet && <InternetQuestion answered={() => setRound(round + 1)} />}
      {words && <p class="muted">{words.join(" ")}</p>}
      {sharing && (
        <div class="buttons">
          <span class="grows muted">{sharing}</span>
          <button type="button" class="button" onClick={() => openMenu({ menu: "room", room }, { path: ["joins", "phones on"] })}>
            {t("SharedPhones")}
          </button>
        </div>
      )}
      {error?.code === "expired" && (
        <div class="buttons">
          <button type="button" class="button primary" onClick={() => setRound(round + 1)}>
            {t("PhonesNew")}
          </button>
        </div>
      )}
      {text && (
        <div class="buttons">
          <input
            class="grows"
            readOnly
            aria-label={phones ? t("PagePhonesAddress") : t("InviteLink")}
            value={text}
            onFocus={(event) => event.currentTarget.select()}
          />
          <button type="button" class="button primary" onClick={() => copy(text)}>
            {phones ? t("PhonesCopy") : t("CopyLink")}
          </button>
        </div>
      )}
      {text && !phones && state.door?.mine && (
        <div class="buttons">
          <span class="grows muted">{t("PageInviteNeeds")}</span>
          <button type="button" class="button" onClick={() => invite("phones", room)}>
            {t("PagePhones")}
          </button>
        </div>
      )}
      {text && phones && (
        <div class="buttons">
          {expires && (
            <button
              type="button"
              class="button"
              onClick={async () => (await act({ call, room, yes: true })) && setRound(round + 1)}
            >
              {t("PhonesKeep")}
            </button>
          )}
          <button type="button" class="button" onClick={() => openMenu({ menu: "room", room }, { path: ["print"] })}>
            {t("PhonesPrint")}
          </button>
          <button
            type="button"
            class="button"
            onClick={() => confirm(t("PhonesStopTitle"), t("PhonesStopSure"), t("PhonesStop"), stop)}
          >
            {t("PhonesStop")}
          </button>
        </div>
      )}
    </Sheet>
  );
}
