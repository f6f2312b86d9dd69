/** The Help dialog: shortcuts from the action registry, the glossary, and the scope of the simulation. */
import { Dialog, Tabs } from "radix-ui";
import type { ReactNode } from "react";
import { generalKeys, presentingKeys, type KeyRow } from "../actions/keys";
import { LANGUAGES, chooseLanguage, useLanguage } from "../actions/language";
import { Button } from "../components/button";
import { Cross } from "../components/glyphs";
import { activeTranslations, text } from "../../i18n/text";
import type { Language } from "../../i18n/text";
import { keyText } from "../../i18n/views";
import { useRestoreFocus } from "../hooks/focus";
import { simulated as inEnglish } from "../../i18n/en/simulated";
import { closeLayer } from "../store/navigation";
import { setSingleKeys, useUi } from "../store/ui-store";
import { usePresentScale } from "./present-scale";
import { Simulated } from "./simulated";
import { resetHelpStore, setHelpTab, useHelpStore, type HelpTab } from "./help-store";
import { TryList, tryMessages } from "./try-list";
import { GlossaryList } from "./glossary-list";

function KeyList({ rows }: { readonly rows: readonly KeyRow[] }): ReactNode {
  return (
    <dl className="m-0 grid grid-cols-2 gap-x-8 gap-y-1.5 max-sm:grid-cols-1">
      {rows.map(({ id, keys, label }) => (
        <div key={id} className="flex items-center justify-between gap-3">
          <dt>{label}</dt>
          <dd className="m-0 flex flex-none gap-1">
            {keys.map((key) => (
              <kbd key={key}>{keyText(key)}</kbd>
            ))}
          </dd>
        </div>
      ))}
    </dl>
  );
}

function SingleKeys({ on }: { readonly on: boolean }): ReactNode {
  return (
    <label className="mb-4 flex items-center gap-2 font-semibold">
      <input
        type="checkbox"
        className="size-4 accent-[var(--gold)]"
        checked={on}
        onChange={() => setSingleKeys(!on)}
      />
      {text.help.singleKeys}
      <small className="font-normal text-mut">{text.help.singleKeysHint}</small>
    </label>
  );
}

/** In presenter mode, presenter shortcuts come first. */
function Keys(): ReactNode {
  const { present, singleKeys } = useUi();
  return (
    <>
      <p className="mb-2 mt-3 text-mut">{text.help.intro}</p>
      <p className="mb-3 text-mut">{text.help.typing}</p>
      <SingleKeys on={singleKeys} />
      {present ? (
        <KeyList rows={[...presentingKeys(), ...generalKeys(true)]} />
      ) : (
        <>
          <KeyList rows={generalKeys(false)} />
          <h3 className="mb-2 mt-5 font-[600]">{text.help.presenting}</h3>
          <KeyList rows={presentingKeys()} />
        </>
      )}
    </>
  );
}

/** A language change remounts the dialog. This flag returns focus to the language button. */
let languageChanged = false;

function restoreFocus(event: Event): void {
  event.preventDefault();
  document
    .querySelector<HTMLElement>(
      `.help ${languageChanged ? "[data-language][aria-pressed=true]" : "[data-close]"}`,
    )
    ?.focus();
  languageChanged = false;
}

function LanguageChoice(): ReactNode {
  const now = useLanguage(({ language }) => language);
  return (
    <div role="group" aria-label={text.help.language} className="mr-3 flex gap-1">
      {(Object.keys(LANGUAGES) as Language[]).map((language) => (
        <Button
          key={language}
          lang={language}
          data-language={language}
          aria-pressed={language === now}
          onClick={() => {
            languageChanged = language !== now;
            chooseLanguage(language);
          }}
        >
          {LANGUAGES[language]}
        </Button>
      ))}
    </div>
  );
}

function close(): void {
  closeLayer("help");
  resetHelpStore();
}

export function HelpOverlay(): ReactNode {
  useRestoreFocus();
  const chosenTab = useHelpStore((state) => state.tab);
  const present = useUi((state) => state.present);
  // A presenter most likely wants the shortcuts.
  const tab = chosenTab ?? (present ? "keys" : "tries");
  const zoom = usePresentScale();
  return (
    <Dialog.Root open onOpenChange={close}>
      <Dialog.Portal>
        <Dialog.Overlay className="fixed inset-0 z-50 bg-bg/60" />
        <Dialog.Content
          className="panel help"
          style={{ zoom }}
          aria-describedby={undefined}
          onOpenAutoFocus={restoreFocus}
        >
          <div className="flex items-start justify-between">
            <Dialog.Title className="mr-auto text-[20px] font-[560]">{text.help.title}</Dialog.Title>
            <LanguageChoice />
            <Dialog.Close asChild>
              <Button tone="plain" icon label={text.help.close} data-close>
                <Cross />
              </Button>
            </Dialog.Close>
          </div>
          <Tabs.Root value={tab} onValueChange={(next) => setHelpTab(next as HelpTab)}>
            <Tabs.List className="tabs" aria-label={text.help.title}>
              <Tabs.Trigger value="tries" className="tab">
                {tryMessages().tab}
              </Tabs.Trigger>
              <Tabs.Trigger value="keys" className="tab">
                {text.help.keys}
              </Tabs.Trigger>
              <Tabs.Trigger value="words" className="tab">
                {text.help.words}
              </Tabs.Trigger>
              <Tabs.Trigger value="simulated" className="tab">
                {(activeTranslations?.simulated ?? inEnglish).tab}
              </Tabs.Trigger>
            </Tabs.List>
            <Tabs.Content value="tries">
              <TryList close={close} />
            </Tabs.Content>
            <Tabs.Content value="keys">
              <Keys />
            </Tabs.Content>
            <Tabs.Content value="words">
              <GlossaryList />
            </Tabs.Content>
            <Tabs.Content value="simulated">
              <Simulated />
            </Tabs.Content>
          </Tabs.Root>
        </Dialog.Content>
      </Dialog.Portal>
    </Dialog.Root>
  );
}
