/** What guards a cluster once somebody asks for it. */
import { celProblem, celValue } from "../../sim/api/cel/cel";
import { schemaRuleProblems } from "../../sim/api/cel/rule-check";
import { ruleErrors } from "../../sim/api/cel/schema-rules";
import { cel } from "../../sim/api/cel/slot";
import { limitByRanges } from "../../sim/apiserver/admission/limit-ranger";
import { check, fill } from "../../sim/apiserver/admission/limit-ranger/limits";
import { changeByPolicies, judgeByPolicies } from "../../sim/apiserver/admission/policies";
import { readExtras } from "../../sim/apiserver/extras/extras";
import { change } from "../../sim/apiserver/extras/mutations";
import { judge } from "../../sim/apiserver/extras/policies";
import { extrasOf } from "../../sim/apiserver/extras/read";
import { chargeQuotas } from "../../sim/apiserver/registry/quota";
import { chargeQuotas as charge } from "../../sim/apiserver/registry/quota/charge";
import { postFrom } from "../../sim/cluster/backends";
import { apiReferenceOf } from "../../sim/node/kubelet/pods/api-references";
import { apiReference } from "../../sim/node/kubelet/pods/static-pods";
import { confinement } from "../../sim/node/runtime/files/confinement";
import { profiles } from "../../sim/node/runtime/files/profiles";

cel.provide({ problem: celProblem, value: celValue, ruleErrors, schemaRuleProblems });
changeByPolicies.provide(change);
judgeByPolicies.provide(judge);
limitByRanges.provide({ fill, check });
chargeQuotas.provide(charge);
readExtras.provide((flags, files) => extrasOf(flags, files, postFrom(files)));
apiReference.provide(apiReferenceOf);
confinement.provide(profiles);
