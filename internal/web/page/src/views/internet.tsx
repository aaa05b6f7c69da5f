// The question whether to search for people in other networks.
import { act } from "../model/view";
import { t } from "../words";

export function InternetDetails() {
  return (
    <details>
      <summary>{t("InternetMore")}</summary>
      {t("InternetDetails")}
    </details>
  );
}

export function InternetQuestion({ answered }: { answered?: () => void }) {
  const answer = (yes: boolean) => async () => {
    if (await act({ call: "internet", yes })) answered?.();
  };
  return (
    <div class="banner buttons">
      <div class="grows">
        <b>{t("Internet")}</b>
        <br />
        {t("InternetAbout")}
        <InternetDetails />
      </div>
      <button type="button" class="button primary" onClick={answer(true)}>
        {t("InternetYes")}
      </button>
      <button type="button" class="button" onClick={answer(false)}>
        {t("InternetNo")}
      </button>
    </div>
  );
}
