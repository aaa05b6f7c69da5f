// The screens with which a person continues in another browser: the new browser shows a number, and the old one or an
// administrator confirms it.
import { useLayoutEffect, useRef } from "preact/hooks";
import { cancelClaim } from "../model/link";
import { saved } from "../model/saved";
import { state, toast } from "../model/state";
import { ask } from "../net/calls";
import type { Refusal } from "../protocol";
import { t } from "../words";
import { openMenu } from "./lazy";
import { openSheet, Prompt } from "./sheet";

/** Shows the number of this browser's claim, and how to confirm it. */
export function ClaimSteps({ number }: { number: string }) {
  const blanks = { Name: saved.get<string>("claim") };
  const steps = useRef<HTMLParagraphElement>(null);
  useLayoutEffect(() => steps.current?.focus(), []);
  return (
    <>
      <p ref={steps} tabIndex={-1} style={{ outline: "none" }}>
        {t("ClaimSteps", blanks)}
      </p>
      <p class="number" role="status">
        {number}
      </p>
      <p class="muted">{t("ClaimLost", blanks)}</p>
      <button type="button" class="button" onClick={cancelClaim}>
        {t("Back")}
      </button>
    </>
  );
}

async function confirmNumber(text: string): Promise<Refusal | undefined> {
  const { error } = await ask({ call: "confirm", text, key: saved.get<string>("read") });
  if (!error && state.sheet) toast(t("ClaimConfirmed"));
  return error;
}

/** Asks for the number that the person's other browser shows. */
export function confirmBrowser(): void {
  openSheet(
    <Prompt
      title={t("ClaimConfirm")}
      about={t("ClaimAbout")}
      label={t("ClaimNumber")}
      button={t("ClaimButton")}
      numeric
      submit={confirmNumber}
    />,
  );
}

/** Tells an administrator that a new browser asks to continue as `person`. */
export function ClaimBar({ room, person, text }: { room: string; person: string; text: string }) {
  const take = (action: string) => () => openMenu({ menu: "member", room, key: person }, { path: [action] });
  return (
    <div class="banner buttons">
      <span class="grows">{text}</span>
      <button type="button" class="button primary" onClick={take("confirm-claim")}>
        {t("ClaimAnswer")}
      </button>
      <button type="button" class="button" onClick={take("refuse-claim")}>
        {t("Refuse")}
      </button>
    </div>
  );
}
