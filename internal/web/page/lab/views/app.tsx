// The frame of the page: its header, the lesson, and notices.
import { useState } from "preact/hooks";
import { openLesson, switchOff } from "../model/commands";
import { languages } from "../model/languages";
import { now, openDialog, state, update } from "../model/state";
import type { Catalog } from "../model/types";
import { buttonLabel, tr } from "../words/translate";
import { words } from "../words/words";
import { Button, Icon } from "./button";
import { Dialog } from "./dialogs";
import { Flights } from "./flights";
import { Nodes } from "./nodes";
import { Player } from "./player";
import { Why } from "./why";

export const systemIsDark = matchMedia("(prefers-color-scheme: dark)");

export function App() {
  const { start, error } = state;
  const at = now()[state.run];
  if (!start || !at) {
    return (
      <main class="prose">
        <h1>{words().title}</h1>
        <p role="alert">{error || words().loading}</p>
      </main>
    );
  }
  return (
    <>
      <Header catalog={start.catalog} />
      <main
        class={now().length > 1 ? "lab comparing" : at.replay.run.nodes.length > 4 ? "lab crowded" : "lab"}
        aria-busy={state.pendingRequests > 0}
      >
        <Lesson key={state.lesson} catalog={start.catalog} ruleOff={at.replay.run.rule} />
        <Player at={at} />
        <Nodes at={at} />
        <Why at={at} />
        {now().length === 1 && <Flights at={at} />}
        <Notice />
      </main>
      <Dialog at={at} start={start} />
    </>
  );
}

function Header({ catalog }: { catalog: Catalog }) {
  const w = words();
  const isDark = state.theme ? state.theme === "dark" : systemIsDark.matches;
  const otherLanguages = languages.filter(({ tag }) => tag !== state.language);
  return (
    <header class="bar">
      <img src="icon.svg" alt="" width={24} height={24} />
      <h1>{w.title}</h1>
      <nav class="row grow" aria-label={w.lessons}>
        <span class="muted">{w.lessons}</span>
        {catalog.lessons.map((lesson, i) => {
          const title = `${i + 1}. ${tr(lesson.title)}`;
          return (
            <Button
              key={lesson.name}
              aria-label={title}
              title={title}
              aria-current={lesson.name === state.lesson}
              onClick={() => openLesson(lesson)}
            >
              {i + 1}
            </Button>
          );
        })}
      </nav>
      {(["newRun", "rules", "scene", "files", "glossary"] as const).map((name) => (
        <Button key={name} onClick={() => openDialog(name)}>
          {w.dialogs[name]}
        </Button>
      ))}
      {otherLanguages.map((other, i) => (
        // The key is the position, so that a button keeps the focus when its language changes.
        <Button key={i} lang={other.tag} onClick={() => update({ language: other.tag })}>
          {buttonLabel(other)}
        </Button>
      ))}
      <Button
        aria-label={w.darkTheme}
        title={w.darkTheme}
        aria-pressed={isDark}
        onClick={() => update({ theme: isDark ? "light" : "dark" })}
      >
        <Icon name="moon" />
      </Button>
    </header>
  );
}

function Lesson({ catalog, ruleOff }: { catalog: Catalog; ruleOff?: string }) {
  const w = words();
  const [answered, setAnswered] = useState(false);
  const lesson = catalog.lessons.find(({ name }) => name === state.lesson);
  const openingComment = /^(\s*#.*)*/
    .exec(state.scene)?.[0]
    .replace(/^\s*#+/gm, "")
    .trim();
  const ruleName = ruleOff ?? lesson?.rule;
  const rule = catalog.rules.find(({ name }) => name === ruleName);
  return (
    <div class="lesson">
      <div>
        <h2>
          {lesson ? (
            <>
              <b class="sound">{tr(lesson.title)} · </b>
              {tr(lesson.question)}
            </>
          ) : (
            <b class="sound">{w.ownRun}</b>
          )}
        </h2>
        <p>
          <b>{w.task}</b> {lesson ? tr(lesson.task) : openingComment || w.ownTask}
        </p>
      </div>
      <div class="row">
        {ruleName && (
          <Button
            class="switch"
            role="switch"
            aria-checked={!!ruleOff}
            title={rule && tr(rule.about)}
            onClick={() => switchOff(ruleOff ? "" : ruleName)}
          >
            <span>
              <b>{w.breakIt}</b> {rule ? tr(rule.title) : ruleName}
            </span>
          </Button>
        )}
        {lesson && (
          <Button aria-expanded={answered} onClick={() => setAnswered(!answered)}>
            {answered ? w.hideAnswer : w.showAnswer}
          </Button>
        )}
      </div>
      {lesson && answered && (
        <p class="answer" role="note">
          {tr(lesson.answer)}
        </p>
      )}
    </div>
  );
}

function Notice() {
  const { error, dialog, discardNotice } = state;
  if (dialog || (!error && discardNotice !== "showing")) return null;
  return (
    <div class={error ? "notice panel diverged" : "notice panel"} role="alert">
      {error || words().discarded}
      <Button onClick={() => update(error ? { error: "" } : { discardNotice: "seen" })}>{words().close}</Button>
    </div>
  );
}
