// Link previews in the composer. Only the node's owner can make them.
import { useEffect, useState } from "preact/hooks";
import { saved } from "../model/saved";
import { state, update } from "../model/state";
import { ask } from "../net/calls";
import type { LinkPreview } from "../protocol";
import { t } from "../words";
import { IconButton } from "./icons";

/** The time after the last change of a link, so that half-typed addresses are not fetched. */
const pauseMs = 600;

/** Returns whether the user wants previews, or undefined if the user has not decided. */
export const wantsPreviews = () => saved.get<boolean>("previews");

export function allowPreviews(on: boolean): void {
  saved.set("previews", on);
  update();
}

/** Returns the preview of the draft's first link, if it is ready, and the bar that shows it or asks for consent. */
export function usePreview() {
  const { text } = state;
  const [preview, setPreview] = useState<LinkPreview>();
  const wanted = wantsPreviews();
  // The node chooses the link. This value only tells when to ask it again.
  const links = state.door?.mine && !state.about?.edit && text.match(/\S*https?:\/\/\S+/gi)?.join();
  useEffect(() => {
    setPreview(undefined);
    if (!links || !wanted) return;
    let current = true;
    const timer = setTimeout(
      () => ask({ call: "preview", text: state.text }).then((got) => current && setPreview(got.preview)),
      pauseMs,
    );
    return () => {
      current = false;
      clearTimeout(timer);
    };
  }, [links, wanted]);
  const bar =
    links &&
    (wanted === undefined ? (
      <div class="consent">
        <small>{t("LinkPreviewsAsk")}</small>
        <button type="button" class="button" onClick={() => allowPreviews(false)}>
          {t("LinkPreviewsNo")}
        </button>
        <button type="button" class="button primary" onClick={() => allowPreviews(true)}>
          {t("LinkPreviewsYes")}
        </button>
      </div>
    ) : (
      preview && (
        <div class="entry about">
          <span class="lines marked">
            <b>{preview.Title}</b>
            <bdi>{preview.URL}</bdi>
          </span>
          <IconButton icon="close" label={t("LinkPreviewRemove")} onClick={() => setPreview(undefined)} />
        </div>
      )
    ));
  return { preview, bar };
}
