// Ways into a conversation: creating, joining and inviting.
import { reason, state } from "../model/state";
import { reveal } from "../model/view";
import { ask } from "../net/calls";
import { t } from "../words";
import { copy } from "./copy";
import { useAnswer } from "./search";
import { openSheet, Prompt, Sheet } from "./sheet";

const opening = (call: "create" | "join") => async (text: string) => {
  const { room, error } = await ask({ call, text });
  if (room) reveal(room);
  return error;
};

export const askToCreate = () =>
  openSheet(<Prompt title={t("NewRoom")} label={t("RoomName")} button={t("Start")} submit={opening("create")} />);

export const askToJoin = (invite?: string) =>
  openSheet(<Prompt title={t("JoinRoom")} label={t("InviteLink")} button={t("Join")} value={invite} submit={opening("join")} />);

export const invite = (call: "invite" | "phones", room: string) => openSheet(<Invite call={call} room={room} />);

function Invite({ call, room }: { call: "invite" | "phones"; room: string }) {
  const { text, qr, error } = useAnswer({ call, room }) ?? {};
  return (
    <Sheet title={t("InviteTo", { Room: state.head.title })}>
      {qr && <QR lines={qr} />}
      <p role="status">{error ? reason(error) : call === "phones" ? t("PagePhonesAbout") : t("InviteAbout")}</p>
      {text && (
        <div class="buttons">
          <input
            class="grows"
            readOnly
            aria-label={t("InviteLink")}
            value={text}
            onFocus={(event) => event.currentTarget.select()}
          />
          <button type="button" class="button primary" onClick={() => copy(text)}>
            {t("CopyLink")}
          </button>
        </div>
      )}
    </Sheet>
  );
}

function QR({ lines }: { lines: string[] }) {
  const quiet = 4;
  const side = lines.length + 2 * quiet;
  const path = lines.map((line, y) => line.replace(/./g, (bit, x) => (bit === "1" ? `M${x} ${y}h1v1h-1z` : ""))).join("");
  return (
    <svg class="qr" viewBox={`${-quiet} ${-quiet} ${side} ${side}`} role="img" aria-label={t("PageQR")}>
      <path d={path} />
    </svg>
  );
}
