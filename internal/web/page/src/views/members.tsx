// The members of a room.
import { useEffect, useState } from "preact/hooks";
import { onEachUpdate, state } from "../model/state";
import type { Member } from "../protocol";
import { t } from "../words";
import { OwnKey } from "./cardacts";
import { Avatar } from "./face";
import { openMenu } from "./lazy";
import { useAnswer } from "./search";
import { SearchField } from "./searchfield";
import { openSheet, Sheet } from "./sheet";

export function Members({ room }: { room: string }) {
  const [text, setText] = useState("");
  const [version, setVersion] = useState(state.membersVersion);
  useEffect(() => onEachUpdate(() => setVersion(state.membersVersion)), []);
  const answer = useAnswer({ call: "members", room, text, watch: true }, version);
  const members = answer?.members ?? [];
  const open = (key: string) => openMenu({ menu: "member", room, key }, { back: () => openSheet(<Members room={room} />) });
  return (
    <Sheet title={t("Members")} kind="tall">
      {state.head.description && (
        <p class="description" dir="auto">
          {state.head.description}
        </p>
      )}
      <SearchField label={t("Search")} text={text} setText={setText} answer={answer} found={members.length} />
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: keys must be able to scroll it */}
      <ul class="scrolls" tabIndex={0} aria-label={t("Members")}>
        {members.map((member) => (
          <li key={member.key}>
            {state.door?.mine ? (
              <button type="button" class="entry" onClick={() => open(member.key)}>
                <MemberView member={member} room={room} />
              </button>
            ) : (
              <div class="entry">
                <MemberView member={member} room={room} />
              </div>
            )}
          </li>
        ))}
      </ul>
      <div class="facts">
        <OwnKey />
      </div>
    </Sheet>
  );
}

const MemberView = ({ member, room }: { member: Member; room: string }) => (
  <>
    <span class={member.online ? "online" : ""}>
      <Avatar face={member.face} room={room} />
    </span>
    <span class="lines">
      <span class="split">
        <bdi>{member.title}</bdi>
        <small>{member.note}</small>
      </span>
      <small class="wraps">{member.below}</small>
    </span>
  </>
);
