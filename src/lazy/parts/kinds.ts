/** Simulation and scene code that is only needed for less common kinds. */
import { FirewallNarrator, policiesBlockingUsers } from "../../scene/views/firewall-narrator";
import { lazyPolicyNarration } from "../../scene/narration/lazy-policy-narration";
import { ingressViews } from "../../scene/views/ingress-views";
import { lazyIngress } from "../../scene/views/lazy-ingress";
import { whyIngressOrGateway } from "../../scene/why/ingress";
import { guardsOf, explainPolicy, whyShutOut, whyStopped } from "../../scene/why/policy";
import { lazyRules } from "../../sim/api/lazy-rules";
import { rulesOfPods } from "../../sim/api/rules/pod/rules";
import { rules } from "../../sim/api/rules/rules";
import { podRules } from "../../sim/api/validation/pods";
import { podSecurityStandards } from "../../sim/apiserver/admission/pod-security";
import { evaluatePodSecurity } from "../../sim/apiserver/admission/pod-security/standards";
import { startDriver } from "../../sim/cloud/csi/driver";
import { definitionWork } from "../../sim/apiserver/hooks/custom-kinds";
import { cleanUp, settleNames } from "../../sim/apiserver/hooks/custom-kinds/definitions";
import { startDiskDriver } from "../../sim/cloud/storage";
import { lazyControllers } from "../../sim/controllers/lazy";
import { LAZY_CONTROLLERS } from "../../sim/controllers/lazy-table";
import { CronJobSync } from "../../sim/controllers/cronjob/sync";
import { BudgetSync } from "../../sim/controllers/disruption/sync";
import { rollbackDeployment } from "../../sim/controllers/deployment/rollback";
import { releasePod } from "../../sim/controllers/job/finalizers";
import { JobSync } from "../../sim/controllers/job/sync";
import { isFinished } from "../../sim/controllers/job/job-outcome";
import { AutoscalerSync } from "../../sim/controllers/podautoscaler/sync";
import { StatefulSetSync } from "../../sim/controllers/statefulset/sync";
import { lazyWork } from "../../sim/controllers/work";
import { contentConditions } from "../../sim/controllers/namespaces/namespace-conditions";
import { deleteContent } from "../../sim/controllers/namespaces/namespace-content";
import { usedOf } from "../../sim/controllers/namespaces/quota-usage";
import { usageOf } from "../../sim/api/quota/usage";
import { loopPlugin } from "../../sim/node/dns/coredns";
import { startLoopProbe } from "../../sim/node/dns/loop";
import { rareRecords } from "../../sim/node/dns/records";
import { ownersOf, servicesAt } from "../../sim/node/dns/rare-records";
import { enforce } from "../../sim/node/policy/enforce";
import { enforcement } from "../../sim/node/policy/policy-agent";
import { siteByName } from "../../sim/cluster/traffic/named-sites";
import { namedSites } from "../../sim/cluster/traffic/published-site";
import { lastingVolumes } from "../../sim/node/kubelet/volumes/lasting-volumes";
import { Lasting } from "../../sim/node/kubelet/volumes/persistent/lasting";
import { devices } from "../../sim/node/kubelet/devices/lazy";
import { prepareDevices, releaseDevices } from "../../sim/node/kubelet/devices/prepare";
import { DeviceScheduling } from "../../sim/scheduler/devices/scheduling";
import { scheduleVolumes } from "../../sim/scheduler/volumes/scheduling";
import { deviceScheduling, volumeScheduling } from "../../sim/scheduler/volumes/pod-volumes";
import { portForwarding } from "../../sim/node/runtime/forwarding";
import { forwardPorts } from "../../sim/node/runtime/port-forward";

definitionWork.provide({ cleanUp, settleNames });
lazyControllers.provide(LAZY_CONTROLLERS);
lazyWork.provide({
  AutoscalerLook: AutoscalerSync,
  BudgetLook: BudgetSync,
  CronTurn: CronJobSync,
  JobLook: JobSync,
  StatefulSetLook: StatefulSetSync,
  contentConditions,
  deleteContent,
  isFinished,
  releasePod,
  rollback: rollbackDeployment,
  usageOf,
  usedOf,
});
enforcement.provide(enforce);
lazyRules.provide(rules);
podRules.provide(rulesOfPods);
podSecurityStandards.provide(evaluatePodSecurity);
namedSites.provide(siteByName);
loopPlugin.provide(startLoopProbe);
rareRecords.provide({ servicesAt, ownersOf });
volumeScheduling.provide(scheduleVolumes);
deviceScheduling.provide((tools) => new DeviceScheduling(tools));
devices.provide({ prepare: prepareDevices, release: releaseDevices });
startDiskDriver.provide(startDriver);
portForwarding.provide(forwardPorts);
lastingVolumes.provide((parts) => new Lasting(parts));
lazyPolicyNarration.provide({
  Doors: FirewallNarrator,
  shutOutBy: policiesBlockingUsers,
  guardsOf,
  whatPolicySays: explainPolicy,
  whyShutOut,
  whyStopped,
});
lazyIngress.provide({ views: ingressViews, why: whyIngressOrGateway });
