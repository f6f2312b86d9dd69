/** Saves Kubarium as one HTML file, and lets the user choose what it opens with. */
import { useId, useLayoutEffect, useState, type ComponentType, type ReactNode } from "react";
import { persistenceMessages } from "../../../../i18n/persistence";
import { attempt } from "../../../core/actions/requests";
import { Button } from "../../../core/components/button";
import { ModalDialog } from "../../../core/components/dialog";
import { Loading } from "../../../core/components/loading";
import { closeLayer, openLayer, useNavigation } from "../../../core/navigation/navigation";
import { queryOf } from "../../../core/navigation/serialize";
import { pausePlayback, SensitiveWarning, useShareData } from "../../../core/persistence/share-dialog";
import { trackWork } from "../../../core/scheduling/pending-work";
import { followsClass } from "../../../core/session/classes";
import { OwnDeckChoice } from "./deck-choice";
import { OwnLabChoice } from "./lab-choice";
import { SaveButton } from "./save-button";

const CHOICES = ["plain", "assignment", "lab", "deck", "session"] as const;
type Choice = (typeof CHOICES)[number];

const close = (): void => closeLayer("one-file");

const PlainChoice = (): ReactNode => <SaveButton title="" getContent={() => ({})} />;

async function openAssignForm(): Promise<void> {
  const { showTab } = await import("../../../teach/homework/homework-store");
  showTab("assign");
  close();
  openLayer({ name: "homework" });
}

function AssignmentChoice(): ReactNode {
  const label = persistenceMessages().oneFile.toHomework;
  return (
    <Button
      tone="primary"
      className="justify-self-start"
      onClick={() => attempt(label, trackWork(openAssignForm()))}
    >
      {label}
    </Button>
  );
}

/** Saves exactly the text that the warning was computed from. */
function SessionChoice(): ReactNode {
  const shared = useShareData();
  const view = useNavigation((state) => queryOf(state).view);
  if (!shared) return <Loading />;
  const address = view === null ? "" : `?${new URLSearchParams({ view })}`;
  return (
    <>
      <SensitiveWarning inside={shared.inside} />
      <SaveButton
        title={persistenceMessages().oneFile.session}
        getContent={() => ({ address, files: { "session.json": shared.saved } })}
      />
    </>
  );
}

const FORMS: Readonly<Record<Choice, ComponentType>> = {
  plain: PlainChoice,
  assignment: AssignmentChoice,
  lab: OwnLabChoice,
  deck: OwnDeckChoice,
  session: SessionChoice,
};

export function OneFileDialog(): ReactNode {
  const words = persistenceMessages().oneFile;
  const [choice, setChoice] = useState<Choice>("plain");
  const name = useId();
  useLayoutEffect(pausePlayback, []);
  const Form = FORMS[choice];
  return (
    <ModalDialog
      title={words.title}
      onClose={close}
      className="top-[6vh] grid max-h-[88vh] w-[600px] gap-3 p-5"
    >
      <p className="text-mut">{words.intro}</p>
      <fieldset className="border-b border-line pb-2">
        <legend className="font-semibold">{words.opensWith}</legend>
        {CHOICES.filter((one) => one !== "assignment" || !followsClass()).map((one) => (
          <label key={one} className="flex min-h-7.5 items-center gap-2">
            <input type="radio" name={name} checked={one === choice} onChange={() => setChoice(one)} />
            {words.choices[one]}
          </label>
        ))}
      </fieldset>
      <Form />
    </ModalDialog>
  );
}
