/** Opt-in policy and security features. */
import { celProblem, celValue } from "../../sim/api/cel/cel";
import { schemaRuleProblems } from "../../sim/api/cel/rule-check";
import { ruleErrors } from "../../sim/api/cel/schema-rules";
import { cel } from "../../sim/api/cel/slot";
import { limitByRanges } from "../../sim/apiserver/admission/limit-ranger";
import { check, fill } from "../../sim/apiserver/admission/limit-ranger/limits";
import { mutateByPolicies, validateByPolicies } from "../../sim/apiserver/admission/policies";
import { readExtras } from "../../sim/apiserver/extras/extras";
import { applyMutatingPolicies } from "../../sim/apiserver/extras/mutations";
import { evaluateValidatingPolicies } from "../../sim/apiserver/extras/policies";
import { extrasOf } from "../../sim/apiserver/extras/read";
import { chargeQuotas } from "../../sim/apiserver/registry/quota";
import { chargeQuotas as charge } from "../../sim/apiserver/registry/quota/charge";
import { postFrom } from "../../sim/cluster/components/backends";
import {
  readApiServerKeys,
  readControllerManagerKey,
} from "../../sim/cluster/components/service-account-key-files";
import { keyFileReader } from "../../sim/cluster/components/service-account-keys";
import { apiReferenceOf } from "../../sim/node/kubelet/pods/api-references";
import { apiReference } from "../../sim/node/kubelet/pods/static-pods";
import { confinement } from "../../sim/node/runtime/files/confinement";
import { profiles } from "../../sim/node/runtime/files/profiles";

cel.provide({ problem: celProblem, value: celValue, ruleErrors, schemaRuleProblems });
mutateByPolicies.provide(applyMutatingPolicies);
validateByPolicies.provide(evaluateValidatingPolicies);
limitByRanges.provide({ fill, check });
chargeQuotas.provide(charge);
readExtras.provide((flags, files) => extrasOf(flags, files, postFrom(files)));
keyFileReader.provide({ apiServer: readApiServerKeys, controllerManager: readControllerManagerKey });
apiReference.provide(apiReferenceOf);
confinement.provide(profiles);
