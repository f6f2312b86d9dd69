/** The cluster health summary. It is always current, and screen readers read it first. */
import type { ReactNode } from "react";
import { text as english } from "../../i18n/en/text";
import { activeTranslations, text } from "../../i18n/text";
import { downComponentsText, summarizeHealthFacts, healthFacts, healthSentence } from "../../i18n/health";
import { useBuildProgress } from "../store/build-progress";
import { sceneOf, useCluster } from "../store/cluster-store";
import { useStateAbove } from "../stage/camera/use-state-above";
import { useUi } from "../store/ui-store";
import { useVisibleHealth } from "../store/pod-visibility";

export function Health(): ReactNode {
  const health = useCluster((state) => sceneOf(state)?.health);
  const visible = useVisibleHealth();
  const traffic = useCluster((state) => sceneOf(state)?.traffic);
  const truth = useUi((state) => state.truth);
  const progress = useBuildProgress();
  const down = useCluster((state) => downComponentsText(Object.values(sceneOf(state)?.hosts ?? {})));
  if (!health || !traffic) return <div className="flex-1" role="status" />;
  const clusterHealth = { health, traffic };
  // The users' card already says that they have no way in.
  const okShare = progress && traffic.okShare === 0 ? -1 : traffic.okShare;
  const facts = healthFacts({ health: visible ?? health, traffic: { ...traffic, okShare } }, truth);
  // Missing nodes and pods are expected while a cluster is being built, so only failures are added.
  const summary = progress
    ? [
        { tone: "warn", words: text.health.building(progress.started, progress.total) },
        ...facts.filter(({ tone }) => tone === "bad" && progress.started > 0),
      ]
    : summarizeHealthFacts(facts, truth ? down : undefined);
  return (
    <div className="flex min-w-0 flex-1 justify-center" aria-label={text.health.label} role="group">
      {activeTranslations && (
        <p className="sr-only" role="status">
          {healthSentence(clusterHealth, truth)}
        </p>
      )}
      {/* Scripts read the English text, whatever the page's language. */}
      <p
        className="sr-only"
        role={activeTranslations ? undefined : "status"}
        hidden={activeTranslations !== null}
        data-health
        lang="en"
      >
        {healthSentence(clusterHealth, truth, english)}
      </p>
      <p className="health" aria-hidden>
        {summary.map(({ tone, words }) => (
          <span key={words} className="health-fact" data-tone={tone}>
            <i className={`dot ${tone}`} />
            {words}
          </span>
        ))}
      </p>
    </div>
  );
}

/** The top bar shows the summary only in wide windows, or if `listed`, when there is no stage to show it. */
export function HealthInBar({ listed = false }: { readonly listed?: boolean }): ReactNode {
  const above = useStateAbove();
  return above && !listed ? <div className="flex-1" /> : <Health />;
}
