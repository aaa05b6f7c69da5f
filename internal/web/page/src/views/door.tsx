// The entry screen, which asks for a name or explains why the user cannot enter.
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { enterAs } from "../model/link";
import { saved } from "../model/saved";
import { state } from "../model/state";
import { t } from "../words";
import { Installers, useInstallers } from "./installers";

export function Door() {
  const { stage, door, notice } = state;
  const installers = useInstallers(stage === "name" ? !door?.mine : stage === "ended" && !state.declined);
  return (
    <main class="door">
      <div>
        <img src="icon.svg" alt="" width={72} height={72} />
        <h1 dir="auto">{door?.room ?? (stage === "name" ? t("Welcome") : t("AppName"))}</h1>
        {door?.host && !door.mine && stage !== "ended" && <p class="muted">{t("PageHost", { Name: door.host })}</p>}
        {stage === "name" ? <NameForm /> : <p role="status">{notice || t("NodeSeeking")}</p>}
        {stage === "waiting" && state.name && <p class="muted">{t("PageYouAre", { Name: state.name })}</p>}
        {((stage === "opening" && !notice) || (stage === "waiting" && !state.declined)) && <span class="spinner" />}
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

function NameForm() {
  const field = useRef<HTMLInputElement>(null);
  const [name, setName] = useState(saved.get<string>("name") ?? "");
  const [tried, setTried] = useState(false);
  useLayoutEffect(() => field.current?.focus(), []);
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
          onInput={(event) => setName(event.currentTarget.value)}
        />
      </label>
      <p class="error" role="alert">
        {tried && !name.trim() ? t("NameNeeded") : state.notice}
      </p>
      <button type="submit" class="button primary">
        {state.door?.mine ? t("Continue") : t("Join")}
      </button>
    </form>
  );
}
