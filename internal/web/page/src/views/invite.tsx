// Ways into a conversation: creating, joining and inviting.
import { reason, state, toast } from "../model/state";
import { act, reveal } from "../model/view";
import { ask } from "../net/calls";
import { t } from "../words";
import { copy } from "./copy";
import { useAnswer } from "./search";
import { confirm, openSheet, Prompt, Sheet } from "./sheet";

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

function Invite({ call, room }: { call: "invite" | "phones"; room: string }) {
  const { text, qr, about, error } = useAnswer({ call, room }) ?? {};
  const phones = call === "phones";
  const stop = async () => (await act({ call: "stop", room })) && toast(t("PhonesEnded"));
  return (
    <Sheet title={t("InviteTo", { Room: state.head.title })}>
      {qr && <QR lines={qr} />}
      <p role="status">{error ? reason(error) : phones ? about : t("InviteAbout")}</p>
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

export function QR({ lines }: { lines: string[] }) {
  const quiet = 4;
  const side = lines.length + 2 * quiet;
  const path = lines.map((line, y) => line.replace(/./g, (bit, x) => (bit === "1" ? `M${x} ${y}h1v1h-1z` : ""))).join("");
  return (
    <svg class="qr" viewBox={`${-quiet} ${-quiet} ${side} ${side}`} role="img" aria-label={t("PageQR")}>
      <path d={path} />
    </svg>
  );
}
