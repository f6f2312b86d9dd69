import { bootstrapSigner } from "./certificates/bootstrap-signer";
import { tokenCleaner } from "./certificates/token-cleaner";
import { certificateApprover } from "./certificates/approver";
import { certificateCleaner } from "./certificates/cleaner";
import { certificateSigner } from "./certificates/signer";
import { volumeBinder } from "./volumes/binder";
import { folderProvisioner } from "./volumes/folders";
import { attachDetachController } from "./volumes/attach-detach";
import { ephemeralVolumeController } from "./volumes/ephemeral";
import { volumeExpander } from "./volumes/expander";
import { attributesClassProtection, claimProtection, volumeProtection } from "./volumes/protection";
import { resourceClaimController } from "./devices/resource-claim";
import { mirroringController } from "./endpoints/mirroring";
import { policyStatusController } from "./policies/policy-status";
import { serviceCidrController } from "./services/service-cidrs";
import type { ControllerEntry } from "./table";

/** Factories of the lazily started controllers, by name. */
export const LAZY_CONTROLLERS: Readonly<Record<string, ControllerEntry["make"]>> = {
  "bootstrap-signer-controller": bootstrapSigner,
  "token-cleaner-controller": tokenCleaner,
  "certificatesigningrequest-approving-controller": certificateApprover,
  "certificatesigningrequest-cleaner-controller": certificateCleaner,
  "certificatesigningrequest-signing-controller": certificateSigner,
  "local-path-provisioner": folderProvisioner,
  "persistentvolume-binder-controller": volumeBinder,
  "persistentvolume-attach-detach-controller": attachDetachController,
  "persistentvolume-expander-controller": volumeExpander,
  "ephemeral-volume-controller": ephemeralVolumeController,
  "persistentvolumeclaim-protection-controller": claimProtection,
  "persistentvolume-protection-controller": volumeProtection,
  "volumeattributesclass-protection-controller": attributesClassProtection,
  "resourceclaim-controller": resourceClaimController,
  "validatingadmissionpolicy-status-controller": policyStatusController,
  "service-cidr-controller": serviceCidrController,
  "endpointslice-mirroring-controller": mirroringController,
};
