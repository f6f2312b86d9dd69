/** The addresses that continue a figure in the full app. */
import { currentSessionLink } from "../../core/persistence/share";
import type { Figure } from "../../core/navigation/figure-address";
import { useFigure } from "./figure-store";
import { pageLocation } from "../../core/navigation/page-source";

/** The app's address, with the figure's theme and language and a session's fragment. */
export function appAddress({ theme, lang, session }: Figure, fragment = session ?? ""): string {
  const address = new URL(pageLocation().href);
  address.search = new URLSearchParams({ ...(theme && { theme }), ...(lang && { lang }) }).toString();
  address.hash = fragment;
  return address.href;
}

/** Uses a session link, so that the app asks before it runs a controller that a move has deployed. */
export async function continuedAddress(figure: Figure): Promise<string> {
  // A linked session that did not open completely is passed on as it came.
  const isUnopened = figure.session !== undefined && useFigure.getState().start === null;
  const link = isUnopened ? undefined : await currentSessionLink().catch(() => undefined);
  return appAddress(figure, link && new URL(link).hash);
}
