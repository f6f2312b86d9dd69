/** The Help dialog: shortcuts from the action registry, the glossary, and the scope of the simulation. */

import type { ReactNode } from "react";
import { generalKeys, presentingKeys, type KeyRow } from "../../core/actions/keys";
import { LANGUAGES, chooseLanguage, useLanguage } from "../../core/actions/language";
import { Button } from "../../core/components/button";
import { ModalDialog } from "../../core/components/dialog";
import { Checkbox, Field } from "../../core/components/field";
import { Tab, TabList, TabPanel, Tabs } from "../../core/components/tabs";
import { menuMessages } from "../../../i18n/menus";
import { activeTranslations, text } from "../../../i18n/text";
import type { Language } from "../../../i18n/text";
import { keyText } from "../../../i18n/views";
import { simulated as inEnglish } from "../../../i18n/en/simulated";
import { closeLayer } from "../../core/navigation/navigation";
import { setSingleKeys, useUi } from "../../core/settings/ui-store";
import { usePresentScale } from "./present-scale";
import { Simulated } from "./simulated";
import { resetHelpStore, setHelpTab, useHelpStore } from "./help-store";
import { GlossaryList } from "./glossary-list";

function KeyList({ rows }: { readonly rows: readonly KeyRow[] }): ReactNode {
  return (
    <dl className="m-0 grid grid-cols-2 gap-x-8 gap-y-1.5 max-sm:grid-cols-1">
      {rows.map(({ id, keys, label }) => (
        <div key={id} className="flex items-center justify-between gap-3">
          <dt>{label}</dt>
          <dd className="m-0 flex flex-none gap-1">
            {keys.map((key) => (
              <kbd translate="no" key={key}>
                {keyText(key)}
              </kbd>
            ))}
          </dd>
        </div>
      ))}
    </dl>
  );
}

function SingleKeys({ on }: { readonly on: boolean }): ReactNode {
  return (
    <Field
      label={<b className="font-semibold">{menuMessages().help.singleKeys}</b>}
      hint={menuMessages().help.singleKeysHint}
      layout="checkbox"
      className="mb-4"
    >
      <Checkbox checked={on} onChange={() => setSingleKeys(!on)} />
    </Field>
  );
}

/** In projector mode, presenter shortcuts come first. */
function Keys(): ReactNode {
  const { present, singleKeys } = useUi();
  return (
    <>
      <p className="mb-2 mt-3 text-mut">{menuMessages().help.intro}</p>
      <p className="mb-3 text-mut">{menuMessages().help.typing}</p>
      <SingleKeys on={singleKeys} />
      {present ? (
        <KeyList rows={[...presentingKeys(), ...generalKeys(true)]} />
      ) : (
        <>
          <KeyList rows={generalKeys(false)} />
          <h3 className="mb-2 mt-5 font-semibold">{menuMessages().help.presenting}</h3>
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
      `[data-help] ${languageChanged ? "[data-language][aria-pressed=true]" : "[data-close]"}`,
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
  const tab = useHelpStore((state) => state.tab);
  const zoom = usePresentScale();
  return (
    <ModalDialog
      title={text.help.title}
      tools={<LanguageChoice />}
      onClose={close}
      className="inset-y-0 my-auto h-fit max-h-[86%] w-[620px] p-6"
      style={{ zoom }}
      onOpenAutoFocus={restoreFocus}
      data-help
    >
      <Tabs value={tab} onValueChange={setHelpTab}>
        <TabList aria-label={text.help.title}>
          <Tab value="keys">{text.help.keys}</Tab>
          <Tab value="words">{text.help.words}</Tab>
          <Tab value="simulated">{(activeTranslations?.simulated ?? inEnglish).tab}</Tab>
        </TabList>
        <TabPanel value="keys">
          <Keys />
        </TabPanel>
        <TabPanel value="words">
          <GlossaryList />
        </TabPanel>
        <TabPanel value="simulated">
          <Simulated />
        </TabPanel>
      </Tabs>
    </ModalDialog>
  );
}
