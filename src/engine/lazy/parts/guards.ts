/** Opt-in policy and security features. */
import { celProblem, celValue } from "../../../kubernetes/api/cel/cel";
import { schemaRuleProblems } from "../../../kubernetes/api/cel/rule-check";
import { ruleErrors } from "../../../kubernetes/api/cel/schema-rules";
import { cel } from "../../../kubernetes/api/cel/slot";
import { limitByRanges } from "../../../kubernetes/apiserver/admission/limit-ranger";
import { check, fill } from "../../../kubernetes/apiserver/admission/limit-ranger/limits";
import { mutateByPolicies, validateByPolicies } from "../../../kubernetes/apiserver/admission/policies";
import { readExtras } from "../../../kubernetes/apiserver/extras/extras";
import { applyMutatingPolicies } from "../../../kubernetes/apiserver/extras/mutations";
import { evaluateValidatingPolicies } from "../../../kubernetes/apiserver/extras/policies";
import { extrasOf } from "../../../kubernetes/apiserver/extras/read";
import { chargeQuotas } from "../../../kubernetes/apiserver/registry/quota";
import { chargeQuotas as charge } from "../../../kubernetes/apiserver/registry/quota/charge";
import { postFrom } from "../../../cluster/components/backends";
import {
  readApiServerKeys,
  readControllerManagerKey,
} from "../../../cluster/components/service-account-key-files";
import { keyFileReader } from "../../../cluster/components/service-account-keys";
import { apiReferenceOf } from "../../../kubernetes/node/kubelet/pods/api-references";
import { apiReference } from "../../../kubernetes/node/kubelet/pods/static-pods";
import { confinement } from "../../../kubernetes/node/runtime/files/confinement";
import { profiles } from "../../../kubernetes/node/runtime/files/profiles";

cel.provide({ problem: celProblem, value: celValue, ruleErrors, schemaRuleProblems });
mutateByPolicies.provide(applyMutatingPolicies);
validateByPolicies.provide(evaluateValidatingPolicies);
limitByRanges.provide({ fill, check });
chargeQuotas.provide(charge);
readExtras.provide((flags, files) => extrasOf(flags, files, postFrom(files)));
keyFileReader.provide({ apiServer: readApiServerKeys, controllerManager: readControllerManagerKey });
apiReference.provide(apiReferenceOf);
confinement.provide(profiles);
